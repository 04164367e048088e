/** The kubeconfig's contexts, clusters or users, with what the command has changed or missed. */
import { fact, factsOf } from '../../../protocol/cited-text.ts';
import type {
  ChangedFile,
  KubeconfigRow,
  KubeconfigSummary,
  LocalFact,
} from '../../../protocol/local-fact.ts';
import { resultOf } from '../../../protocol/program-call.ts';
import { abbreviateHome } from '../../../protocol/terminal.ts';
import { type Box, column, row, wrapped } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, INK, inkOf, QUIET, type Scale, TONES, word } from '../../shapes/basics.ts';
import { citeResult, citeRun } from '../command/call-evidence.ts';
import { firstOf } from '../parts/first-of.ts';
import { codeLine, filledSheet, textSizeOf } from './boxes.ts';
import { type Cell, type Row, rowOf, stamped, struck, tableBox } from './table.ts';
import type { LocalRun, View, ViewFinder } from './view.ts';

type Kubeconfig = NonNullable<LocalFact['kubeconfig']>;

const COLUMNS = {
  contexts: ['context', 'cluster', 'user', 'namespace'],
  clusters: ['cluster', 'server'],
  users: ['user', 'credentials'],
} as const;

type Section = keyof typeof COLUMNS;
const SECTIONS = Object.keys(COLUMNS) as readonly Section[];

const entryOf = (entries: readonly KubeconfigRow[], name = '') => entries.find(([own]) => own === name);

/** The column of a context that names a cluster or a user which the file does not define. */
const danglingIn = ([, cluster, user]: KubeconfigRow, { clusters, users }: KubeconfigSummary) =>
  [!!cluster && !entryOf(clusters, cluster) && 1, !!user && !entryOf(users, user) && 2].find(Boolean) || 0;

function rowsOf(
  section: Section,
  { before, after }: Kubeconfig,
  active: string,
  t: Translate,
): readonly Row[] {
  const shown = (value: string, i: number) => value || (i === 3 ? 'default' : t('replay.sent.missing'));
  // A namespace that was not set meant "default" too, but setting it changes the file.
  const formerly = (old: string, value: string, i: number) =>
    shown(old, i) === shown(value, i) && old === '' ? t('replay.sent.missing') : shown(old, i);
  const kept = after[section].map((entry): Row => {
    const old = entryOf(before[section], entry[0]);
    const look = old ? (entry[0] === active ? 'active' : 'plain') : 'added';
    const dangling = section === 'contexts' && look !== 'plain' ? danglingIn(entry, after) : 0;
    const cells = entry.map(
      (value, i): Cell => ({
        text: shown(value, i),
        was: old && (old[i] ?? '') !== value ? formerly(old[i] ?? '', value, i) : undefined,
        colour: value === '' ? QUIET : i > 0 && i === dangling ? inkOf(TONES.warning) : undefined,
      }),
    );
    const warning = t('replay.local.undefined', {
      kind: COLUMNS.contexts[dangling] ?? '',
      name: entry[dangling] ?? '',
    });
    if (dangling > 0) return { cells, look, isDoubtful: true, note: warning };
    const isNamed = look === 'active' && section === 'contexts' && active !== after.current;
    return { cells, look, note: isNamed ? t('replay.local.named') : undefined };
  });
  const removed = before[section].filter(([name]) => !entryOf(after[section], name));
  return [...kept, ...removed.map((entry) => rowOf('removed', t('replay.local.removed'), ...entry))];
}

function currentBox(
  { before, after }: Kubeconfig,
  t: Translate,
  { subject, gap }: Scale,
  width: number,
): Box {
  const isSwitched = before.current !== after.current;
  const name = after.current || t('replay.sent.missing');
  const value = codeLine(name, subject, width - 12, isSwitched ? 'var(--nowink)' : INK, true);
  const parts = [
    codeLine('current-context:', subject, width),
    ...(isSwitched ? [struck(before.current, subject, width), stamped(value)] : [value]),
  ];
  return wrapped(
    width,
    gap * 2,
    parts.map((part) => row({}, part)),
  );
}

function captionOf(
  rows: readonly Row[],
  section: Section,
  { before, after }: Kubeconfig,
  isEdit: boolean,
  { exit, command, run }: LocalRun,
): Pick<View, 'what' | 'why' | 'variables'> {
  const isStamp = ({ was }: Cell) => was !== undefined;
  const { look, cells = [] } =
    rows.find((one) => /added|removed/.test(one.look) || one.cells.some(isStamp)) ?? {};
  const isSwitched = before.current !== after.current;
  const name = isSwitched ? after.current : (cells[0]?.text ?? '');
  const what = firstOf<View['what']>(
    [
      [isSwitched, 'local.switched'],
      [look === 'added', 'local.entryAdded'],
      [look === 'removed', 'local.entryRemoved'],
      [look !== undefined, 'local.entryChanged'],
      [isEdit, 'local.entrySame'],
    ],
    'local.config',
  );
  const why = firstOf<View['why']>(
    [
      [!isEdit, 'local.config'],
      [
        section === 'contexts' && (name === after.current || name === '') && look !== 'removed',
        'local.switched',
      ],
    ],
    'local.configEntry',
  );
  const [field = '', value = ''] = [COLUMNS[section][cells.findIndex(isStamp)], cells.find(isStamp)?.text];
  const variables = {
    ...factsOf({ name, value, kind: COLUMNS[section][0] }, exit),
    // The summary's columns have no names, but the command's flags do.
    field: fact(field, citeRun(command, run)),
  };
  return { what, why, variables };
}

const sectionOf = (command: string): Section =>
  command.includes('cluster') && command.includes(' config ')
    ? 'clusters'
    : /user|credentials/.test(command)
      ? 'users'
      : 'contexts';

const withCopy =
  (sheet: View['draw'], { path, change }: ChangedFile, t: Translate): View['draw'] =>
  (scale, width, height) => {
    const rows = [rowOf('added', t(`replay.local.${change}`), abbreviateHome(path))];
    const file = column(
      { gap: 2 },
      row(
        { gap: scale.gap, justify: 'centre' },
        bold('↓', scale.subject),
        word(t('replay.local.savedTo'), scale.label, 'var(--t2)'),
      ),
      tableBox([''], rows, t, scale, width, height),
    );
    return column({ gap: 2 }, sheet(scale, width, height - file.height - 2), file);
  };

const sheetOf =
  (
    kubeconfig: Kubeconfig,
    tables: readonly (readonly [Section, readonly Row[]])[],
    t: Translate,
  ): View['draw'] =>
  (scale, width, height) =>
    filledSheet(
      'file',
      `kubeconfig: ${abbreviateHome(kubeconfig.path)}`,
      scale,
      // Overflowing selects a smaller scale, at which four columns have room.
      { width: Math.max(width, scale.subject * 26), height },
      (inner, room) => {
        const current =
          tables.some(([section, rows]) => section === 'contexts' && rows.at(-1)?.look !== 'missing') &&
          currentBox(kubeconfig, t, scale, inner);
        const own = tables.length > 1 ? { ...scale, subject: textSizeOf(scale), gap: 3 } : scale;
        let rest = room - (current ? current.height : 0) - tables.length * own.gap * 2;
        const boxes = tables.map(([section, rows], i) => {
          const others = (tables.length - 1 - i) * scale.subject * 4;
          const table = tableBox(COLUMNS[section], rows, t, own, inner, rest - others);
          rest -= table.height;
          return table;
        });
        return column({ gap: own.gap * 2 }, current, ...boxes);
      },
    );

function missingEntryOf({ command, run, exit, t }: LocalRun, kubeconfig: Kubeconfig): View | undefined {
  const section = sectionOf(run.command);
  const result = resultOf(run, 'missing-entry');
  if (result === undefined) return undefined;
  const absent = result.name;
  const rows = [...rowsOf(section, kubeconfig, '', t), rowOf('missing', t('replay.local.absent'), absent)];
  return {
    what: 'local.noEntry',
    why: 'local.noEntry',
    variables: { name: fact(absent, citeResult(command, result)), kind: fact(COLUMNS[section][0], exit) },
    culprit: absent,
    draw: sheetOf(kubeconfig, [[section, rows]], t),
  };
}

function entryView(local: LocalRun, kubeconfig: Kubeconfig, section: Section, isEdit: boolean): View {
  const { command, run, t } = local;
  const active = (isEdit && run.args[0]) || (section === 'contexts' ? kubeconfig.context : '');
  const rows = rowsOf(section, kubeconfig, active, t);
  const draw = sheetOf(kubeconfig, [[section, rows]], t);
  const [copy] = local.fact.files;
  if (copy && !isEdit)
    return { what: 'local.configSaved', why: 'local.config', hasOutput: true, draw: withCopy(draw, copy, t) };
  const view = { ...captionOf(rows, section, kubeconfig, isEdit, local), draw };
  // The summary has no values of credentials or TLS settings, so the flags say what was set.
  const field = Object.keys(run.flags).find((name) =>
    /^(?:token|username|password|client-|certificate-|insecure-)/.test(name),
  );
  const isSet =
    view.what === 'local.entrySame' || (view.what === 'local.entryChanged' && section === 'users');
  if (field === undefined || !isSet) return view;
  const set = { look: 'added', note: t('replay.local.newValue', { field }) } as const;
  const sheet = sheetOf(
    kubeconfig,
    [[section, rows.map((one) => (one.look === 'active' ? { ...one, ...set } : one))]],
    t,
  );
  const variables = { ...view.variables, ...factsOf({ name: active, field }, citeRun(command, run)) };
  return { ...view, what: 'local.entrySet', variables, draw: sheet };
}

export const kubeconfigView: ViewFinder = (local) => {
  const {
    fact: { kubeconfig, files },
    run: { command },
    error,
    t,
  } = local;
  if (kubeconfig === undefined) return undefined;
  if (error !== '') return missingEntryOf(local, kubeconfig);
  if (!command.includes(' config ')) return undefined;
  const [section, isEdit] = [sectionOf(command), / (?:use|set|delete|rename)-/.test(command)];
  if (!isEdit && !command.includes('context') && files.length === 0) {
    // A context begins with its own name, and those of its cluster and its user.
    const used = entryOf(kubeconfig.after.contexts, kubeconfig.context) ?? [];
    const tables = SECTIONS.map((one, i) => [one, rowsOf(one, kubeconfig, used[i] ?? '', t)] as const);
    return { what: 'local.config', why: 'local.config', draw: sheetOf(kubeconfig, tables, t) };
  }
  return entryView(local, kubeconfig, section, isEdit);
};
