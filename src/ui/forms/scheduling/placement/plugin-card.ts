/** The source of the user's scheduler plugin. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { stored } from '../../../../protocol/evidence.ts';
import { EXTENSIONS_NAMESPACE, extensionOf, fileNameOf } from '../../../../protocol/addons/extensions.ts';
import { type Child, column, row, text } from '../../../diagram/box.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../../diagram/measure-text.ts';
import { code, INK, QUIET, type Scale, SMALL, surface, tint, TONES } from '../../../shapes/basics.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import type { Reading } from './declaration.ts';
import { sheet } from './records.ts';

const CODE_LINES_MAX = 12;

function pluginAt({ trace }: Reading, us: number) {
  return trace
    .objectsAt(us, `configmaps/${EXTENSIONS_NAMESPACE}/`)
    .flatMap(({ key, object }) => {
      const extension = extensionOf(object as KubeObject);
      return extension?.kind === 'plugin'
        ? { ...extension, evidence: stored(key, object as KubeObject) }
        : [];
    })
    .at(0);
}

export const shownFunctionsOf = (reading: Reading): readonly string[] =>
  (['filter', 'score'] as const).filter((name) => reading.has(`with:${name}`));

/** The functions that the step names. A line that the step has changed is marked, or else each `return`. */
export function pluginCard(reading: Reading, scale: Scale, width: number, hasFailed: boolean): Child {
  const [plugin, names] = [pluginAt(reading, reading.us), shownFunctionsOf(reading)];
  if (!plugin || names.length === 0) return false;
  const before = pluginAt(reading, reading.sinceUs)?.source ?? plugin.source;
  const source = plugin.source
    .split(/^(?=export function )/m)
    .filter((part) => names.some((name) => part.startsWith(`export function ${name}`)))
    .flatMap((part) => part.trimEnd().split('\n'));
  const lines = source.slice(0, CODE_LINES_MAX);
  const inner = width - 2 * scale.padding;
  const size = Math.max(
    SMALL.label,
    Math.min(scale.label, inner / Math.max(...lines.map(({ length }) => length)) / MONO_ADVANCE_IN_EM),
  );
  const letter = size * MONO_ADVANCE_IN_EM;
  const removed = before.split('\n').filter((line) => !plugin.source.includes(line));
  const lineBox = (line: string) => {
    const indent = Math.min(8, line.length - line.trimStart().length);
    const isStruck = removed.includes(line);
    const isMarked = before === plugin.source ? /\breturn\b/.test(line) : !before.includes(line);
    return row(
      {
        height: size * (size > SMALL.label ? 1.35 : 1.25),
        ...(isMarked && { paint: hasFailed ? surface(tint(TONES.bad, 0.22)) : HIGHLIGHT }),
      },
      row({ width: indent * letter }),
      text(elide(line.trim(), Math.floor(inner / letter + 0.01) - indent), {
        size,
        isStruck,
        isMono: true,
        isBold: !isStruck,
        colour: isStruck ? QUIET : INK,
      }),
    );
  };
  const changedAt = lines.findIndex((line) => !before.includes(line));
  const shown = changedAt < 0 ? lines : lines.toSpliced(changedAt, 0, ...removed.slice(0, 1));
  return sheet(
    { id: 'plugin', evidence: plugin.evidence },
    'var(--own)',
    scale,
    code(elide(fileNameOf(plugin.name), 24), scale.subject, 'var(--own)'),
    column({}, ...shown.map(lineBox), source.length > lines.length && code('…', size, QUIET)),
  );
}
