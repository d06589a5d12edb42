import type { ComponentChildren, JSX } from 'preact';

/** A message in the corner of the diagram. Warnings have a sign. */
export function Note({ kind, children }: { readonly kind: string; readonly children: ComponentChildren }): JSX.Element {
  return (
    <div class={`note ${kind}`}>
      {kind === 'working' || kind === 'hint' ? null : (
        <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true">
          <path
            d="M8 2 14.5 13.5h-13zM8 6.5v3M8 11.5v.01"
            fill="none"
            stroke="currentColor"
            stroke-width="1.4"
            stroke-linejoin="round"
            stroke-linecap="round"
          />
        </svg>
      )}
      {children}
    </div>
  );
}

/** The reason why the panel has no diagram. */
export function Empty({ message, children }: { readonly message: string; readonly children: ComponentChildren }): JSX.Element {
  return (
    <div class="empty">
      <svg viewBox="0 0 24 24" width="48" height="48" aria-hidden="true">
        <g fill="none" stroke="currentColor" stroke-width="1.2" stroke-linejoin="round" stroke-linecap="round">
          <rect x="2.5" y="9" width="6" height="6" rx="1.5" />
          <rect x="15.5" y="3.5" width="6" height="6" rx="1.5" />
          <rect x="15.5" y="14.5" width="6" height="6" rx="1.5" />
          <path d="M8.5 12h3.5M15.5 6.5H12v11h3.5" />
        </g>
      </svg>
      <p>{message}</p>
      {children}
    </div>
  );
}
