// One test file, because loading the language takes longer than all of these tests.
import './containers.cases.js';
import './deployments.cases.js';
import './roles.cases.js';
import './evidence.cases.js';
import './assumptions.cases.js';
import './aws.cases.js';
import './other-clouds.cases.js';
import './telemetry.cases.js';
import './structurizr.cases.js';
import './external-services.cases.js';
import './secrets.cases.js';
import './limits.cases.js';
import './update.cases.js';
import './command.cases.js';
import './lost-sources.cases.js';
import './round-trip.cases.js';
