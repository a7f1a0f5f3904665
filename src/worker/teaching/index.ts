/** What teachers need of the engine. The page loads it on first use, as a part. */
import type { Parts } from '../../engine/kernel/parts.ts';
import { draftOf } from './draft.ts';
import { gradeOf } from './grade.ts';

export default { draft: draftOf, grade: gradeOf } satisfies Parts['teaching'];
