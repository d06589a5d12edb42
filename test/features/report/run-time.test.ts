import { describe, expect, it } from 'vitest';
import { RunTime } from '../../../src/features/report/index.js';

describe('wall time of a simulation', () => {
  /** A run whose progress began at `start`, after a number of seconds. */
  const after = (seconds: number, start = 0): RunTime => {
    let now = 0;
    const time = new RunTime(() => now * 1000);
    now = start;
    time.total(Number.MIN_VALUE);
    now = seconds;
    return time;
  };

  it('counts the time before the first progress once', () => {
    expect(after(5, 4).total(0.25)).toBe(8);
  });

  it('follows from the progress', () => {
    expect(after(2).total(0.02)).toBe(100);
    expect(after(2).totalText(0.02)).toBe('about 1m 40s');
    expect(after(30).remainingText(0.5)).toBe('about 30s');
  });

  it('is unknown during the first second and without progress', () => {
    expect(after(0.5).total(0.02)).toBeNull();
    expect(after(5).total(0)).toBeNull();
  });

  it('is announced only for runs of 10 s and more', () => {
    expect(after(2).totalText(0.21)).toBeNull();
    expect(after(2).totalText(0.2)).toBe('about 10s');
  });
});
