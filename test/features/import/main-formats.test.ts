// The cases of `npm test`. import.test.ts has the others.
import './containers.cases.js';
import './aws.cases.js';
import './telemetry.cases.js';
import './structurizr.cases.js';
import './render.cases.js';
