// Prints the published points beside the values of Spandrel: npx --no-install tsx test/accuracy/published/score.ts
import { designOf, POINTS } from './points.js';
import { reportOf, scoreOf } from './scoring.js';

console.log(reportOf(await Promise.all(POINTS.map((point) => scoreOf(point, designOf(point))))));
