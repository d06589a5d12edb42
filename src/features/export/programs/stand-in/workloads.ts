// The part of the stand-in that a target needs for its workloads. It does not load the text of the program.
import { programOf } from '../../../../catalogue/contracts/program.js';
import type { Component } from '../../../../model/index.js';
import { isApplication } from '../software.js';

/** True for a program without an `image`. */
export function isStandIn(component: Component): boolean {
  return isApplication(component) && programOf(component).image === null;
}

/** The variables of a stand-in, beside those of the contract. With the ID of a `schedule`, it plays one run of it and exits. */
export function standInVariables({ id }: Component, schedule?: string): Record<string, string> {
  return { STAND_IN: id, ...(schedule !== undefined && { STAND_IN_RUN: schedule }) };
}
