import { createRoot } from 'react-dom/client';
import { NoComparison } from './ui/features/compare/NoComparison.tsx';
import { Page } from './ui/kit/failures/Page.tsx';
import './ui/kit/styles/fonts.css';
import './scene/kit/tokens.css';
import './ui/kit/styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('The page has no element #root.');

createRoot(root).render(
  <Page>
    <NoComparison />
  </Page>,
);
