import type { Component } from '../../model/index.js';
import type { PlanNote, NoteText } from './note.js';
import type { Edge } from './traffic-edge.js';

/** The design around a component, as every target has it. */
export interface DesignContext {
  readonly find: (id: string | undefined) => Component | null;
  readonly callsTo: (id: string) => readonly Edge[];
  readonly callsFrom: (id: string) => readonly Edge[];
  readonly note: (component: Component, message: NoteText, warning?: PlanNote['warning']) => void;
}
