import { lazy } from 'react';
import { ShareQuestion } from '../../../features/share/ShareQuestion.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { useSession } from '../../../session/context.ts';
import { useView } from '../../../session/selectors.ts';

const CreateDialog = lazy(() => import('../../../features/create/CreateDialog.tsx'));
const BreakDialog = lazy(() => import('../../../features/faults/BreakDialog.tsx'));
const NewClusterDialog = lazy(() => import('./NewClusterDialog.tsx'));
const BridgeDialog = lazy(() => import('../../../features/bridge/BridgeDialog.tsx'));
const ClassDialog = lazy(() => import('../../../lessons/teach/ClassDialog.tsx'));
const LessonsDialog = lazy(() => import('../presenter/LessonsDialog.tsx'));
const LessonEditor = lazy(() => import('../../../lessons/editor/LessonEditor.tsx'));
const SearchDialog = lazy(() => import('./SearchDialog.tsx'));
const ImportDialog = lazy(() => import('../../../features/import/ImportDialog.tsx'));
const CallsDialog = lazy(() => import('../../../features/calls/CallsDialog.tsx'));
const KeysDialog = lazy(() => import('./KeysDialog.tsx'));
const LegendDialog = lazy(() => import('./LegendDialog.tsx'));
const HistoryDialog = lazy(() => import('./HistoryDialog.tsx'));
const ClustersDialog = lazy(() => import('../../../features/clusters/ClustersDialog.tsx'));
const ReportDialog = lazy(() => import('./ReportDialog.tsx'));
const DrillPage = lazy(() => import('../../../features/drill/DrillPage.tsx'));
const FigureDialog = lazy(() => import('../../../lessons/as-figure/FigureDialog.tsx'));
const EmbedDialog = lazy(() => import('../../embed/copy/EmbedDialog.tsx'));
const ExportDialog = lazy(() => import('../export/ExportDialog.tsx'));
const SetDialog = lazy(() => import('../../../lessons/homework/SetDialog.tsx'));
const MarkDialog = lazy(() => import('../../../lessons/homework/MarkDialog.tsx'));

export function Dialogs() {
  return (
    <>
      <Chosen />
      <ShareQuestion />
    </>
  );
}

/** At most one of these is open; which one is in `view.dialog`. */
function Chosen() {
  const { view } = useSession();
  const dialog = useView((state) => state.dialog);
  if (dialog === null) return null;
  return (
    <Boundary isFloating resetKey={dialog} onClose={() => view.setState({ dialog: null })}>
      {dialog === 'create' && <CreateDialog />}
      {dialog === 'break' && <BreakDialog />}
      {dialog === 'new-cluster' && <NewClusterDialog />}
      {dialog === 'large-cluster' && <NewClusterDialog isLarge />}
      {dialog === 'history' && <HistoryDialog />}
      {dialog === 'clusters' && <ClustersDialog />}
      {dialog === 'bridge' && <BridgeDialog />}
      {dialog === 'class' && <ClassDialog />}
      {dialog === 'lessons' && <LessonsDialog />}
      {dialog === 'lesson-editor' && <LessonEditor />}
      {dialog === 'figure' && <FigureDialog />}
      {dialog === 'embed' && <EmbedDialog />}
      {dialog === 'export' && <ExportDialog />}
      {dialog === 'homework' && <SetDialog />}
      {dialog === 'marking' && <MarkDialog />}
      {dialog === 'search' && <SearchDialog />}
      {dialog === 'drill' && <DrillPage />}
      {dialog === 'import' && <ImportDialog />}
      {dialog === 'edit-calls' && <CallsDialog />}
      {dialog === 'keys' && <KeysDialog />}
      {dialog === 'legend' && <LegendDialog />}
      {dialog === 'report' && <ReportDialog />}
    </Boundary>
  );
}
