// Prints, as JSON, the moves in its pictures that do a lesson's tasks. e2e/picture-controls.spec.ts makes them in a browser.
import { movesOf } from '../../src/headless/picture-moves.ts';
import { lessonAt } from '../texts/lesson-files.ts';

console.log(JSON.stringify(await movesOf(lessonAt(process.argv[2] ?? ''))));
