import { render, type ComponentChildren, type JSX } from 'preact';
import type { Choice, Dialogs, Question } from '../controllers/services.js';

type Answer<T> = (value: T | undefined) => void;

/** Questions as modal dialogs in an element. They contain no form, because a sandbox can forbid forms. */
export function dialogsIn(parent: HTMLElement): Pick<Dialogs, 'pick' | 'ask'> {
  const show = <T,>(title: string, content: (answer: Answer<T>) => ComponentChildren): Promise<T | undefined> =>
    new Promise((resolve) => {
      const dialog = parent.appendChild(document.createElement('dialog'));
      const answer: Answer<T> = (value) => {
        // Closing returns the focus.
        dialog.close();
        dialog.remove();
        resolve(value);
      };
      const cancel = answer.bind(null, undefined);
      dialog.ariaLabel = title;
      dialog.addEventListener('close', cancel);
      render(
        <>
          <h2>{title}</h2>
          {content(answer)}
          <button type="button" class="close" aria-label="Cancel" onClick={cancel}>
            ×
          </button>
        </>,
        dialog,
      );
      dialog.showModal();
    });
  return {
    pick: (choices, { title, placeHolder }) => show(title, (answer) => <Choices {...{ choices, answer, label: placeHolder }} />),
    ask: (question) => show<string>(question.title, (answer) => <Field question={question} answer={answer} />),
  };
}

interface ChoicesProps<T> {
  readonly choices: readonly T[];
  readonly label: string;
  readonly answer: Answer<T>;
}

function Choices<T extends Choice>({ choices, label, answer }: ChoicesProps<T>): JSX.Element {
  const move = (event: KeyboardEvent): void => {
    if (!(event.target instanceof Element) || (event.key !== 'ArrowDown' && event.key !== 'ArrowUp')) return;
    event.preventDefault();
    const next = event.key === 'ArrowDown' ? event.target.nextElementSibling : event.target.previousElementSibling;
    if (next instanceof HTMLElement) next.focus();
  };
  return (
    <div class="choices" role="group" aria-label={label}>
      {choices.map((choice, index) => (
        <button key={index} type="button" onClick={answer.bind(null, choice)} onKeyDown={move}>
          {choice.label} <span>{choice.description}</span>
        </button>
      ))}
    </div>
  );
}

function Field({ question, answer }: { readonly question: Question; readonly answer: Answer<string> }): JSX.Element {
  return (
    <label>
      {question.prompt}
      <input
        type="text"
        defaultValue={question.value}
        spellcheck={false}
        autocapitalize="off"
        onFocus={({ currentTarget }) => {
          currentTarget.select();
        }}
        onInput={({ currentTarget }) => {
          currentTarget.setCustomValidity(question.validateInput(currentTarget.value) ?? '');
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          if (event.currentTarget.reportValidity()) answer(event.currentTarget.value);
        }}
      />
    </label>
  );
}
