/** What a step's `show` puts beside the scene, as text. */
import { objectsMatching } from '../../../../src/lessons/format/condition.ts';
import type { LessonMoment } from '../../../../src/lessons/format/lesson-moment.ts';
import { fieldAtPath, interpolateVariables } from '../../../../src/lessons/format/pattern.ts';
import type { Exhibit } from '../../../../src/protocol/step-view.ts';
import { formatDuration } from '../../../../src/ui/kit/template.ts';
import { type ListingInput, listingAt } from '../../../../src/ui/learn/exhibits/listing.ts';
import type { Row } from './page-step.ts';
import { OUTPUT_LIMITS } from './transcript.ts';

/** A graph becomes a line for each field, with its values in turn. */
function historyOf({ of, marks }: Exhibit, { trace, us }: ListingInput): Row {
  const key = objectsMatching(trace, us, of)[0]?.key ?? of;
  const history = trace.objectHistory(key).filter(({ atUs }) => atUs <= us);
  const timeOf = (atUs: number) => formatDuration(Math.round((atUs - (history[0]?.atUs ?? 0)) / 1e6) * 1e6);
  const lines = marks.map((path) => {
    const changes = history
      .map(({ atUs, object }) => ({ atUs, value: Number(fieldAtPath(object, path)) || 0 }))
      .filter(({ value }, i, all) => value !== all[i - 1]?.value);
    return `${path}: ${changes.map(({ atUs, value }) => `${value} (${timeOf(atUs)})`).join(' → ')}`;
  });
  return { kind: 'file', name: key, text: lines.join('\n'), change: undefined };
}

export function evidenceOf(
  { step, names, standUs: us }: LessonMoment,
  source: Pick<ListingInput, 'trace' | 'epochSeconds' | 'files' | 't'>,
): readonly Row[] {
  const input = { ...source, ...OUTPUT_LIMITS, us };
  const fill = (text: string) => interpolateVariables(text, names);
  return step.show.flatMap((given): Row | [] => {
    const exhibit = { ...given, of: fill(given.of), marks: given.marks.map(fill) };
    switch (exhibit.kind) {
      case 'graph':
        return historyOf(exhibit, input);
      // Every page ends with it.
      case 'summary':
        return [];
      case 'yaml':
      case 'output':
      case 'table':
      case 'events':
      case 'logs':
      case 'code': {
        const { command, blocks } = listingAt(exhibit, input);
        return { kind: 'command', line: command, output: blocks };
      }
    }
  });
}
