/** The output of `systemctl status`, `list-units` and `list-unit-files`. */
import { rfc1123Text, timeText } from '../../../../kube/notation/time.ts';
import { alignColumns } from '../../../../kube/printers/print-table.ts';
import { parentOf } from '../../../os/files/paths.ts';
import { isEnabled, isMasked } from '../../../os/systemd-unit.ts';
import type { ProgramContext } from '../program.ts';
import { formatRow, rowsOf } from './journal.ts';
import { exitText, resultOf, type Service, titleOf } from './units.ts';

/** The symbol, the state and the substate. */
const STATES = {
  active: ['●', 'active', 'running'],
  inactive: ['○', 'inactive', 'dead'],
  failed: ['×', 'failed', 'failed'],
  'auto-restart': ['●', 'activating', 'auto-restart'],
} as const;

export const activeStateOf = ({ state }: Service): string => STATES[state.state][1];

export function fileStateOf({ files, name }: Service): 'masked' | 'enabled' | 'disabled' {
  if (isMasked(files, name)) return 'masked';
  return isEnabled(files, name) ? 'enabled' : 'disabled';
}

export function loadStateOf(service: Service): 'loaded' | 'masked' | 'not-found' | 'bad-setting' {
  if (fileStateOf(service) === 'masked') return 'masked';
  if (service.unit === undefined) return 'not-found';
  return service.unit.error === undefined ? 'loaded' : 'bad-setting';
}

function loadedText(service: Service): string {
  const state = loadStateOf(service);
  if (state === 'loaded')
    return `loaded (${service.unit?.files[0]?.path}; ${fileStateOf(service)}; preset: enabled)`;
  const reason = {
    masked: 'is masked',
    'not-found': 'not found',
    'bad-setting': 'has a bad unit file setting',
  };
  return `${state} (Reason: Unit ${service.name}.service ${reason[state]}.)`;
}

/** `3min 5s` */
function ageText(inUs: number): string {
  const seconds = Math.floor(inUs / 1_000_000);
  const minutes = Math.floor(seconds / 60);
  if (seconds === 0) return `${Math.floor(inUs / 1000)}ms`;
  if (minutes < 5) return minutes === 0 ? `${seconds}s` : `${minutes}min ${seconds % 60}s`;
  return minutes < 60 ? `${minutes}min` : `${Math.floor(minutes / 60)}h ${minutes % 60}min`;
}

function activeText({ state }: Service, run: ProgramContext): string {
  const [, active, substate] = STATES[state.state];
  const hasFailed = state.state === 'failed' || state.state === 'auto-restart';
  const text = `${active}${state.state === 'failed' ? '' : ` (${substate})`}`;
  if (state.state === 'inactive' && state.exitCode === undefined) return text;
  const time = timeText(state.sinceUs, run.epochSecondsAt(state.sinceUs));
  const since = `${rfc1123Text(time).slice(0, 3)} ${time.slice(0, 10)} ${time.slice(11, 19)} UTC`;
  const age = ageText(Math.max(0, run.startedAtUs - state.sinceUs));
  return `${text}${hasFailed ? ` (Result: ${resultOf(state.exitCode)})` : ''} since ${since}; ${age} ago`;
}

const field = (name: string, value: string): string => `${name.padStart(11)}${name ? ':' : ' '} ${value}`;

function dropInLines({ unit }: Service): readonly string[] {
  const paths = unit?.files.slice(1).map(({ path }) => path) ?? [];
  return [...new Set(paths.map(parentOf))].flatMap((directory, i) => {
    const names = paths.filter((path) => parentOf(path) === directory).map((path) => path.split('/').pop());
    return [field(i === 0 ? 'Drop-In' : '', directory), field('', `└─${names.join(', ')}`)];
  });
}

function processLines({ name, state, unit, command, pidOf }: Service): readonly string[] {
  const pid = pidOf(state.runs);
  if (state.state === 'active')
    return [
      field('Main PID', `${pid} (${name})`),
      field('CGroup', `/system.slice/${name}.service`),
      field('', `└─${pid} ${command}`),
    ];
  if (state.exitCode === undefined) return [];
  const exit = `(${exitText(state.exitCode)})`;
  return [
    field('Process', `${pid} ExecStart=${unit?.execStart?.value ?? ''} ${exit}`),
    field('Main PID', `${pid} ${exit}`),
  ];
}

export function statusText(service: Service, run: ProgramContext, lines: number): string {
  const rows = rowsOf(service, run);
  const sinceBoot = rows.slice(rows.findLastIndex(({ tag }) => tag === '') + 1);
  const tail = sinceBoot.slice(Math.max(0, sinceBoot.length - lines)).map((row) => formatRow(row, run));
  const documentation = service.unit?.documentation ?? '';
  return [
    `${STATES[service.state.state][0]} ${titleOf(service)}`,
    field('Loaded', loadedText(service)),
    ...dropInLines(service),
    field('Active', activeText(service, run)),
    ...(documentation === '' ? [] : [field('Docs', documentation)]),
    ...processLines(service),
    ...(tail.length === 0 ? [] : ['', ...tail]),
  ].join('\n');
}

export const unitsText = (services: readonly Service[]): string =>
  alignColumns(
    [
      ['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'],
      ...services.map((service) => [
        `  ${service.name}.service`,
        loadStateOf(service),
        ...STATES[service.state.state].slice(1),
        service.unit?.description ?? '',
      ]),
    ],
    1,
    0,
  );

export const unitFilesText = (services: readonly Service[]): string =>
  alignColumns(
    [
      ['UNIT FILE', 'STATE', 'PRESET'],
      ...services.map((service) => [`${service.name}.service`, fileStateOf(service), 'enabled']),
    ],
    1,
    0,
  );
