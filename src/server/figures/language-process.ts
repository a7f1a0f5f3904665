/** `lib/language-process.js`: runs a language's script, and then the job that in-language.ts asks for. */
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { runInThisContext } from 'node:vm';

const [script = '', name] = process.argv.slice(2);
runInThisContext(readFileSync(script, 'utf8'));
// Imported only now, so that its modules find the translation.
const { runJob } = await import('./language-jobs.ts');
process.stdout.write(JSON.stringify(await runJob(name as never, (await json(process.stdin)) as never)));
