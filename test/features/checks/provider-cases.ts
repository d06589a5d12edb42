import { fixed, quiet, type Case } from './case.js';

const AZURE = 'region home "westeurope" { provider: azure }';

export const PROVIDER_CASES: readonly Case[] = [
  fixed(
    'region/other-provider',
    'set the provider of the name',
    'region home "westeurope" { zones: 3 }',
    'region home "westeurope" { zones: 3  provider: azure }',
  ),
  fixed(
    'region/other-provider',
    'replace the provider',
    'region home "us-east1" { provider: aws }',
    'region home "us-east1" { provider: google }',
  ),
  fixed(
    'region/unknown-location',
    'correct the name of the city',
    'region dc { provider: on_premises  zones: 1  location: "Frankfort" }',
    'region dc { provider: on_premises  zones: 1  location: "Frankfurt" }',
  ),
  quiet(
    'region/unknown-location',
    'with degrees on the globe',
    'region dc { provider: on_premises  zones: 1  location: "148.1, 11.6" }',
    'region dc { provider: on_premises  zones: 1  location: "48.1, 11.6" }',
  ),
  fixed(
    'region/no-zones',
    'one data centre is one zone',
    'region dc { provider: on_premises }',
    'region dc { provider: on_premises  zones: 1 }',
  ),
  quiet('region/no-zones', 'with stated zones', 'region dc { provider: on_premises }', 'region dc { provider: on_premises  zones: 3 }'),
  quiet('region/no-zones', 'in a region with zones', 'region r "westus" { provider: azure }', 'region r "westus2" { provider: azure }'),
  fixed(
    'cloud/aws-only-engine',
    'choose an engine that runs everywhere',
    `${AZURE} message_queue q { in: home  engine: sqs }`,
    `${AZURE} message_queue q { in: home  engine: kafka }`,
  ),
  quiet(
    'cloud/aws-only-engine',
    'in a region of AWS',
    `${AZURE} region other "eu-west-1" key_value_store k { in: home  engine: dynamodb }`,
    `${AZURE} region other "eu-west-1" key_value_store k { in: other  engine: dynamodb }`,
  ),
  fixed(
    'cloud/unknown-machine',
    'choose a type with the same vCPUs',
    `${AZURE} app_server s { in: home  instance: "m7g.xlarge" }`,
    `${AZURE} app_server s { in: home  instance: "Standard_D4s_v5" }`,
  ),
  quiet(
    'cloud/unknown-machine',
    'with a type that the region declares',
    'region dc { provider: on_premises  zones: 1 } app_server s { in: dc  instance: "r650" }',
    'region dc { provider: on_premises  zones: 1  machines: { r650: { cores: 32 } } } app_server s { in: dc  instance: "r650" }',
  ),
];
