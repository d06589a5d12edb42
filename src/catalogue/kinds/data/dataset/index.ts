import { datasetOnAws } from './aws.js';
import { defineKind, none } from '../../define-kind.js';

export const datasetKind = defineKind('dataset', {
  behaviour: none('describes data and serves no requests'),
  rules: [],
  descriptive: ['classification'],
  clouds: { aws: { plan: datasetOnAws } },
});
