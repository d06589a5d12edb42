import type { Locator } from 'playwright-core';
import type { Workbench } from './workbench.js';

/** Locators for the elements of a diagram. */
export interface Drawing {
  /** The component or place with this title. */
  readonly node: (title: string) => Locator;
  /** Components that are not dimmed. */
  readonly lit: () => Locator;
  /** Titles of the components that are not dimmed. */
  readonly named: () => Promise<(string | undefined)[]>;
  readonly press: (...keys: readonly string[]) => Promise<void>;
}

export function drawingIn(code: () => Workbench): Drawing {
  const lit = (): Locator => code().panel.locator('g.node.card:not([data-dim])');
  return {
    node: (title) => code().panel.locator(`g.node[aria-label^="${title},"]`).first(),
    lit,
    named: () => lit().evaluateAll((all) => all.map((each) => each.getAttribute('aria-label')?.split(',')[0])),
    press: async (...keys) => {
      for (const key of keys) await code().page.keyboard.press(key);
    },
  };
}
