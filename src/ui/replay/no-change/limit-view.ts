/** What a real command would go on to do, and where the model stops. */
import { fact } from '../../../protocol/cited-text.ts';
import { resultOf, resultsOf } from '../../../protocol/program-call.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import { panel } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped, icon, INK, inkOf, type Scale, TONES, word } from '../../shapes/basics.ts';
import { kubectlSpecOf } from '../command/arguments.ts';
import { citeResult } from '../command/call-evidence.ts';
import { filledSheet, textSizeOf } from './boxes.ts';
import { progressOf, type Stage } from './progress-view.ts';
import { chipsBox, rowOf, tableBox } from './table.ts';
import { type Remote, type View, type ViewFinder } from './view.ts';

export const REMOTE_ID = 'remote';

function downloadStagesOf(command: string): readonly Stage[] {
  if (/^helm (?:install|upgrade)/.test(command)) return ['chart', 'render', 'send'];
  if (command.startsWith('helm')) return ['chart', 'use'];
  return /^kubectl (?!kustomize)/.test(command) ? ['manifest', 'parse', 'send'] : ['file', 'use'];
}

/** What a real client would do, by the part of the command that the model lacks. */
const UNSUPPORTED_STAGES: readonly (readonly [RegExp, readonly Stage[]])[] = [
  [/(?:kubectl|helm) plugin/, ['plugin']],
  [/search hub/, ['hub', 'print']],
  [/kubectl config (?:un)?set\b/, ['kubeconfig']],
  [/(?:kubectl|helm) completion/, ['script', 'load', 'tab']],
  [/view-last-applied|cluster-info dump/, ['read', 'print']],
  [/kubectl options|helm env/, ['print']],
];

/** The flag that the model lacks, above those of the command that it has. */
function flagView(flag: string, command: string, t: Translate): View {
  const chips = (kubectlSpecOf(command)?.flags ?? []).map(({ name }) => ({ text: `--${name}` }));
  const draw: View['draw'] = (scale, width, height) =>
    filledSheet(
      'client',
      t('replay.local.allFlags', { command }),
      scale,
      { width, height },
      (inner, room) => {
        const lacking = tableBox(
          [''],
          [rowOf('limit', t('replay.local.realFlag'), flag)],
          t,
          scale,
          inner,
          room,
        );
        const label = clipped(t('replay.local.simulatedFlags'), scale.label, inner, 'var(--t2)');
        const rest = Math.min(room - lacking.height - label.height - 2 * scale.gap, scale.subject * 6);
        return column(
          { gap: scale.gap },
          lacking,
          ...(chips.length > 0 ? [label, chipsBox(chips, t, scale, inner, rest)] : []),
        );
      },
    );
  return {
    what: 'local.unsupportedFlag',
    why: 'local.unsupported',
    isLimit: true,
    culprit: flag,
    draw,
  };
}

export const limitView: ViewFinder = ({ command: line, run, error, t }) => {
  const { command } = run;
  const gaps = resultsOf(run, 'not-simulated');
  if (error === '' || gaps.length === 0) return undefined;
  const url = resultOf(run, 'blocked-download')?.url;
  if (url !== undefined)
    return {
      what: 'local.download',
      why: 'local.download',
      isLimit: true,
      remote: { urls: [url], contents: [], state: 'blocked' },
      draw: progressOf(downloadStagesOf(command), 0, 'stops', t),
    };
  if (resultOf(run, 'no-editor'))
    return {
      what: 'local.editor',
      why: 'local.editor',
      isLimit: true,
      showsReads: true,
      draw: progressOf(['read', 'edit', 'patch'], 1, 'stops', t),
    };
  const named = gaps.find((gap) => gap.name);
  const name = named?.name ?? (command.includes(' ') ? '' : command);
  const culprit = name.split(' ').at(-1) ?? '';
  if (named && culprit.startsWith('-') && command !== '')
    return { ...flagView(culprit, command, t), variables: { word: fact(culprit, citeResult(line, named)) } };
  const stages = UNSUPPORTED_STAGES.find(([pattern]) => pattern.test(name))?.[1] ?? ['run'];
  // The arrow from a word could end on another stage.
  const view = { isLimit: true, culprit: stages.length > 1 ? '' : culprit };
  return {
    ...view,
    what: 'local.unsupported',
    why: 'local.unsupported',
    draw: progressOf(stages, 0, 'stops', t),
  };
};

export function remoteBox({ urls, contents, state }: Remote, t: Translate, scale: Scale, width: number): Box {
  const host = urls.map((url) => /^(?:\w+:\/\/)?([^/]+)/.exec(url)?.[1]).join(', ');
  const file = /[^/]\/([^/?]+)(?:\?.*)?$/.exec(urls[0] ?? '')?.[1] ?? '';
  const inner = width - 2 * scale.padding;
  const note = word(
    t(`replay.local.remote.${state}`),
    scale.label,
    state === 'builtIn' ? inkOf(TONES.warning) : 'var(--t2)',
  );
  const title = row(
    { gap: scale.gap },
    icon('registry', scale.subject, INK),
    clipped(host, scale.subject, inner - scale.subject - scale.gap, INK, true),
  );
  const isBeside = title.width + note.width + 2 * scale.gap <= inner;
  const sheet = chipsBox([{ text: file || '/', symbol: 'file' }], t, scale, inner, 0);
  const charts =
    contents.length > 0
      ? t('replay.local.lists', { names: contents.join(', ') })
      : t('replay.local.listsCharts');
  return panel(
    { id: REMOTE_ID, width },
    scale,
    (isBeside ? row : column)({ gap: isBeside ? 2 * scale.gap : 0 }, title, note),
    row(
      { gap: 2 * scale.gap },
      sheet,
      file === 'index.yaml' && clipped(charts, textSizeOf(scale), inner - sheet.width - 2 * scale.gap, INK),
    ),
  );
}
