// The outputs `--out json` and `--out csv` of k6, which have a point for each metric of each request.
import { isShrinkFactor } from '../../../export/folder/choices.js';
import { at, text } from '../../../import/data.js';
import { counted } from '../../../../base/index.js';
import { numberOf, rowSink, separatorOf } from '../csv.js';
import { lineSink, type Content, type Format, type Reader, type Sink, type SourceFile, type Tally } from '../format.js';
import { instantReader } from '../instant.js';
import { CLOSED_LOAD, droppedNotes, skippedNotes } from '../notes.js';
import { Timeline } from '../periods/timeline.js';
import { isDenial, isFailure } from '../../../import/telemetry/status.js';

const HEADINGS = ['metricname', 'timestamp', 'metricvalue'];
const METRICS = /"metric": ?"(?:http_req_duration|vus|vus_max|dropped_iterations)"/;

class Points implements Reader {
  private readonly timeline: Timeline;
  private readonly instantAt = instantReader();
  private users = NaN;
  private mostUsers = 0;
  private allocatedUsers = 0;
  private dropped = 0;
  private warmUp = 0;
  private skipped = 0;
  private hasSteps = false;
  private shrink: number | undefined;

  constructor(private readonly tally: Tally) {
    this.timeline = new Timeline({ tally, resolution: 0 });
  }

  open(file: SourceFile): Sink {
    if (separatorOf(file, HEADINGS) === undefined)
      return lineSink(file, (line) => {
        if (METRICS.test(line)) this.addJson(line);
      });
    return rowSink(file, HEADINGS, (row) => {
      const extra = (name: string): string | undefined =>
        row('extratags')
          .split('&')
          .find((pair) => pair.startsWith(`${name}=`))
          ?.slice(name.length + 1);
      this.add(
        row('metricname'),
        row('timestamp'),
        numberOf(row('metricvalue')),
        (name) => row(name.replace('_', '')) || (extra(name) ?? ''),
      );
    });
  }

  finish(): Content {
    this.tally.exclude('unreadable', this.skipped);
    this.tally.exclude('unsteady', this.warmUp);
    // An executor with an arrival rate leaves some of its users idle, or drops iterations.
    const isClosed = !this.hasSteps && this.dropped === 0 && this.mostUsers > 0 && this.mostUsers === this.allocatedUsers;
    const { series, notes } = this.timeline.finish({ isClosed });
    const warmUp = { code: 'warm-up', message: `${counted(this.warmUp, 'request')} with the tag \`step=warmup\` are left out.` };
    return {
      series,
      ...(this.shrink !== undefined && { shrink: this.shrink }),
      notes: [
        ...(this.warmUp > 0 ? [warmUp] : []),
        ...notes,
        ...(isClosed ? [CLOSED_LOAD] : []),
        ...droppedNotes(this.dropped),
        ...skippedNotes(this.skipped, this.timeline.total.requests),
      ],
    };
  }

  private addJson(line: string): void {
    let point: unknown;
    try {
      point = JSON.parse(line);
    } catch {
      this.skipped++;
    }
    const data = at(point, 'data');
    if (text(point, 'type') === 'Point')
      this.add(text(point, 'metric'), text(data, 'time'), numberOf(text(data, 'value')), (name) => text(data, 'tags', name));
  }

  private add(metric: string, time: string, value: number, tag: (name: string) => string): void {
    if (metric === 'vus') this.mostUsers = Math.max(this.mostUsers, (this.users = value) || 0);
    else if (metric === 'vus_max') this.allocatedUsers = Math.max(this.allocatedUsers, value || 0);
    else if (metric === 'dropped_iterations') this.dropped += value || 0;
    if (metric !== 'http_req_duration') return;
    // Other scripts use the same tag for the steps of a user's journey.
    const step = /^(?:warmup|[\d.]+)$/.test(tag('step')) && tag('flow') !== '' ? tag('step') : '';
    const instant = this.instantAt(time);
    const expected = tag('expected_response').toLowerCase();
    const status = Number(tag('status') || 200);
    if (/^::(?:setup|teardown)/.test(tag('group'))) this.tally.exclude('set-up');
    else if (!instant || !(value >= 0)) this.skipped++;
    else if (step === 'warmup') this.warmUp++;
    else if (expected !== 'true' && isDenial(status)) this.tally.exclude('refused');
    else {
      const outcome = { latency: value / 1000, failed: expected === '' ? isFailure(status) || status >= 400 : expected === 'false' };
      if (step !== '' && !this.hasSteps && isShrinkFactor(Number(tag('shrink')))) this.shrink = Number(tag('shrink'));
      this.hasSteps ||= step !== '';
      this.timeline.arrive(instant, outcome.latency, this.users, step);
      this.timeline.record(this.timeline.total, outcome);
      this.timeline.record(this.timeline.routes.ofLabel(tag('flow') || tag('name') || tag('url'), tag('method')), outcome);
    }
  }
}

export const K6_POINTS: Format = {
  name: 'k6',
  load: 'test',
  detects: (head) =>
    head.lines.some((line) => /"type": ?"(?:Point|Metric)"/.test(line) && /"metric": ?"/.test(line)) ||
    separatorOf(head, HEADINGS) !== undefined,
  reader: (tally) => new Points(tally),
};
