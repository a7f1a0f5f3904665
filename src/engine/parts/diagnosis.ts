import { diagnose } from '../observe/diagnosis/findings.ts';
import { prognosesOf } from '../observe/diagnosis/prognosis.ts';

/** What is wrong with a cluster, and what will become of it. */
export default { diagnose, prognosesOf };
