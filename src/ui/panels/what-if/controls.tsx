import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatQuantity } from '../../../model/index.js';
import { FACTORS, faultStatement, type ConstantControl, type SizeControl, type WhatIfFault } from '../../../features/what-if/values.js';
import { Button } from '../controls/button.js';
import type { WhatIfState } from './state.js';

interface Props {
  readonly whatIf: WhatIfState;
}

interface SliderProps {
  readonly label: string;
  readonly valueText: string;
  readonly stops: number;
  readonly index: number;
  /** The position of the file's value. */
  readonly written: number;
  /** The first position at which the design fails; -1 without one. */
  readonly limit?: number;
  readonly onInput: (index: number) => void;
}

function Slider({ label, valueText, stops, index, written, limit = -1, onInput }: SliderProps): JSX.Element {
  // The centre of the thumb stays half of its width away from the ends.
  const left = (at: number): { left: string } => ({ left: `calc(7px + (100% - 14px) * ${at / (stops - 1)})` });
  return (
    <div class="track">
      {limit < 0 ? null : <span class="fault limit" style={left(limit)} />}
      <span class="written" style={left(written)} />
      <input
        type="range"
        min={0}
        max={stops - 1}
        value={index}
        aria-label={label}
        aria-valuetext={valueText}
        onInput={({ currentTarget }) => {
          onInput(currentTarget.valueAsNumber);
        }}
      />
    </div>
  );
}

export function Load({ whatIf }: Props): JSX.Element {
  const { load, faults } = whatIf.values.value;
  const shown = whatIf.shown.value;
  const { limit = null } = shown ?? {};
  const rate = shown?.values.load === load ? shown.changed.rate : null;
  const factor = formatQuantity(load, 'factor');
  return (
    <section class="load">
      <div class={`row${load === 1 ? '' : ' changed'}`}>
        <h3>Load</h3>
        <span class="value">{rate === null ? factor : `${formatQuantity(rate, 'rate')} · ${factor}`}</span>
      </div>
      <Slider
        label="Load"
        valueText={factor}
        stops={FACTORS.length}
        index={FACTORS.indexOf(load)}
        written={FACTORS.indexOf(1)}
        limit={FACTORS.indexOf(limit?.load ?? 0)}
        onInput={(index) => {
          whatIf.setLoad(FACTORS[index] ?? 1);
        }}
      />
      <p class="remark limit-text">
        {limit ? `${faults.length > 0 ? 'Without the faults: ' : ''}${limit.text}` : shown && 'Searching for the limit…'}
      </p>
    </section>
  );
}

export function Constant({ whatIf, control: { name, written, stops } }: Props & { readonly control: ConstantControl }): JSX.Element {
  const text = new Map(whatIf.values.value.constants).get(name) ?? written;
  const result = new Map(whatIf.shown.value?.changed.constants).get(name);
  const set = (value: string): void => {
    if (value !== text) whatIf.setValue('constants', name, value === written || value === '' ? null : value);
  };
  const input = useRef<HTMLInputElement>(null);
  // Answers arrive while the user types. Only another value replaces the typed text.
  useLayoutEffect(() => {
    if (input.current) input.current.value = text;
  }, [text]);
  return (
    <div class="constant">
      <label class={`row${text === written ? '' : ' changed'}`}>
        <span>{name}</span>
        {result === undefined ? null : <span class="result">{result}</span>}
        <input
          ref={input}
          type="text"
          spellcheck={false}
          maxLength={10_000}
          aria-label={`Value of ${name}`}
          title={`In the file: ${written}`}
          placeholder={written}
          data-written={text}
          onChange={({ currentTarget }) => {
            set(currentTarget.value.trim());
          }}
        />
      </label>
      {stops.length < 2 ? null : (
        <Slider
          label={name}
          valueText={result ?? text}
          stops={stops.length}
          index={stops.indexOf(stops.includes(text) ? text : written)}
          written={stops.indexOf(written)}
          onInput={(index) => {
            set(stops[index] ?? written);
          }}
        />
      )}
    </div>
  );
}

export function Size({ whatIf, control }: Props & { readonly control: SizeControl }): JSX.Element {
  const { id, name, title, written, stops } = control;
  const text = new Map(whatIf.values.value.sizes).get(id) ?? written;
  const index = stops.indexOf(text);
  const step = (by: number): void => {
    const next = stops[Math.min(stops.length - 1, Math.max(0, index + by))] ?? written;
    if (next !== text) whatIf.setValue('sizes', id, next === written ? null : next);
  };
  const label = `${name} of ${title}`;
  const shown = text.replaceAll('"', '');
  // The value takes the keys, so that each size is one stop of the Tab key.
  const button = (by: number, sign: string): JSX.Element => (
    <button
      type="button"
      class="action"
      tabIndex={-1}
      aria-label={`${by < 0 ? 'Decrease' : 'Increase'} ${label}`}
      aria-disabled={stops[index + by] === undefined}
      onClick={step.bind(null, by)}
    >
      {sign}
    </button>
  );
  return (
    <div class={`row size${text === written ? '' : ' changed'}`}>
      <span title={id}>
        {title} <span class="result">{name}</span>
      </span>
      {button(-1, '−')}
      <span
        class="value"
        role="spinbutton"
        tabIndex={0}
        aria-label={label}
        aria-valuenow={index}
        aria-valuemin={0}
        aria-valuemax={stops.length - 1}
        aria-valuetext={shown}
        title={`In the file: ${written}`}
        onKeyDown={(event) => {
          const by = KEY_STEPS.get(event.key);
          if (by === undefined) return;
          event.preventDefault();
          step(by);
        }}
      >
        {shown}
      </span>
      {button(1, '+')}
    </div>
  );
}

const KEY_STEPS: ReadonlyMap<string, number> = new Map([
  ['ArrowUp', 1],
  ['ArrowRight', 1],
  ['ArrowDown', -1],
  ['ArrowLeft', -1],
  ['PageUp', 10],
  ['PageDown', -10],
]);

const SLOWDOWNS: readonly number[] = [1.5, 2, 3, 5, 10, 100];

export function Fault({ whatIf, fault, index }: Props & { readonly fault: WhatIfFault; readonly index: number }): JSX.Element {
  const { component, zone, slowdown } = fault;
  const zones = new Map(whatIf.controls.value?.zones).get(component) ?? 0;
  const select = (field: 'zone' | 'slowdown', label: string, options: readonly (readonly [number | null, string])[]): JSX.Element => (
    <select
      aria-label={`${label} ${component}`}
      value={String(fault[field])}
      onChange={({ currentTarget }) => {
        whatIf.setFault(index, { ...fault, [field]: options[currentTarget.selectedIndex]?.[0] ?? null });
      }}
    >
      {options.map(([value, text]) => (
        <option key={text} value={String(value)}>
          {text}
        </option>
      ))}
    </select>
  );
  const numbers = Array.from({ length: Math.max(zones, zone ?? 0) }, (_, at) => [at + 1, `zone ${at + 1}`] as const);
  return (
    <div class="row changed">
      <span title={faultStatement({ component, zone, slowdown })}>{component}</span>
      {numbers.length === 0 ? null : select('zone', 'Zone of', [[null, 'all zones'], ...numbers])}
      {select('slowdown', 'Fault of', [[null, 'fails'], ...SLOWDOWNS.map((factor) => [factor, `${factor}x slower`] as const)])}
      <Button
        icon="close"
        label={`Remove the Fault of ${component}`}
        onPress={(button) => {
          button.closest('aside')?.focus();
          whatIf.setFault(index, null);
        }}
      />
    </div>
  );
}
