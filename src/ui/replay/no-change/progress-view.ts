/** The stages of a client's work, with the one at which it ends. */
import { column, row } from '../../diagram/box.ts';
import { wrapText } from '../../diagram/measure-text.ts';
import type { TextCode } from '../../kit/catalog.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, icon, INK, inkOf, QUIET, TONES, word } from '../../shapes/basics.ts';
import { textSizeOf } from './boxes.ts';
import { markOf, paintOf } from './table.ts';
import type { View, ViewFinder } from './view.ts';

type NameIn<Code> = Code extends `replay.local.stage.${infer Name}` ? Name : never;
export type Stage = Exclude<NameIn<TextCode>, keyof typeof STATES>;

const STATES = {
  done: ['added', TONES.good],
  stops: ['limit', TONES.warning],
  fails: ['missing', TONES.bad],
  skipped: ['removed', 'var(--t2)'],
  later: ['removed', 'var(--t2)'],
  never: ['removed', 'var(--t2)'],
} as const;

export const progressOf =
  (
    stages: readonly Stage[],
    end: number,
    ending: 'stops' | 'fails' | 'skipped' | 'later',
    t: Translate,
  ): View['draw'] =>
  (scale, width) => {
    const [size, lane] = [textSizeOf(scale), scale.subject * 1.5];
    const each = (width - (stages.length - 1) * lane) / stages.length;
    const lines = (content: string, at: number) =>
      wrapText(content, { size: at, isBold: true }, each - 1.8 * scale.subject, 4);
    const boxOf = (stage: Stage, i: number) => {
      const state = i < end ? 'done' : i === end ? ending : /stops|later/.test(ending) ? 'later' : 'never';
      const [look, colour] = STATES[state];
      return column(
        { width: each, gap: scale.gap, padding: scale.subject * 0.6, paint: paintOf(look) },
        row(
          {},
          look === 'removed'
            ? icon('barrier', scale.subject * 1.2, QUIET)
            : markOf(look, scale.subject * 1.2),
        ),
        column(
          { grow: 1 },
          ...lines(t(`replay.local.stage.${stage}`), size).map((one) =>
            bold(one, size, look === 'removed' ? colour : INK),
          ),
        ),
        column(
          {},
          ...lines(t(`replay.local.stage.${state}`), scale.label).map((one) =>
            word(one, scale.label, inkOf(colour)),
          ),
        ),
      );
    };
    const joint = row({ width: lane, justify: 'centre' }, icon('plain', scale.subject, QUIET));
    return row({ align: 'stretch' }, ...stages.flatMap((stage, i) => [i > 0 && joint, boxOf(stage, i)]));
  };

/** For a client that fails by itself, or makes a dry run, when no other view has more to show. */
export const progressView: ViewFinder = ({ command: { runs }, run, error, sent, t }) => {
  const wouldSend = /^kubectl (?!config|kustomize)|^helm (?:install|upgrade|uninstall|rollback)/.test(
    run.command,
  );
  const isAlone = runs.every((one) => one === run || one.isSubstituted);
  if (!wouldSend || sent === 'writes' || !isAlone) return undefined;
  const first: readonly Stage[] = sent === 'reads' ? ['read'] : [];
  if (error !== '') {
    const name = sent === 'reads' ? 'local.checked' : 'local.error';
    const draw = progressOf(
      [...first, sent === 'reads' ? 'check' : 'prepare', 'request'],
      first.length,
      'fails',
      t,
    );
    return { what: name, why: name, showsReads: true, culprit: '', draw };
  }
  if (run.flags['dry-run'] !== 'client') return undefined;
  const draw = progressOf([...first, 'build', 'request'], first.length + 1, 'skipped', t);
  return { what: 'local.dryRun', why: 'local.dryRun', showsReads: true, draw };
};
