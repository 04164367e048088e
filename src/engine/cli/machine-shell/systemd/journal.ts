/** Formats a service's journal as `journalctl` does by default. */
import { microTimeText } from '../../../../kube/notation/time.ts';
import type { JournalEntry, JournalLine } from '../../../sim/service-state.ts';
import type { ProgramContext } from '../program.ts';
import { exitText, resultOf, type Service, titleOf } from './units.ts';

export interface JournalRow {
  readonly atUs: number;
  /** The program that wrote it, with its process ID. Empty for the line that marks a boot. */
  readonly tag: string;
  readonly message: string;
}

const SYSTEMD = 'systemd[1]';
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const timeOf = (atUs: number, run: ProgramContext): string => microTimeText(atUs, run.epochSecondsAt(atUs));

function managerMessages(entry: Exclude<JournalEntry, JournalLine>, service: Service): readonly string[] {
  const unit = `${service.name}.service`;
  if (entry.event === 'restarting')
    return [`${unit}: Scheduled restart job, restart counter is at ${entry.restarts}.`];
  if (entry.event !== 'exited') return [`Started ${titleOf(service)}.`];
  return entry.exitCode === 0
    ? [`${unit}: Deactivated successfully.`, `Stopped ${titleOf(service)}.`]
    : [
        `${unit}: Main process exited, ${exitText(entry.exitCode)}`,
        `${unit}: Failed with result '${resultOf(entry.exitCode)}'.`,
      ];
}

function rowsOfEntry(entry: JournalEntry, service: Service, run: ProgramContext): readonly JournalRow[] {
  const { atUs } = entry;
  if (entry.event === 'boot') return [{ atUs, tag: '', message: '-- Reboot --' }];
  if (entry.event !== 'line')
    return managerMessages(entry, service).map((message) => ({ atUs, tag: SYSTEMD, message }));
  const { level, source, text } = entry;
  if (level === 'notice') return [{ atUs, tag: 'kube-orrery', message: text }];
  if (level === 'manager') return [{ atUs, tag: SYSTEMD, message: `${service.name}.service: ${text}` }];
  const [time, pid] = [timeOf(atUs, run), service.pidOf(entry.run)];
  const header = `${level === 'error' ? 'E' : 'I'}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 26)}`;
  const message = `${header} ${String(pid).padStart(7)} ${source}] ${text}`;
  return [{ atUs, tag: `${service.name}[${pid}]`, message }];
}

export const rowsOf = (
  service: Service,
  run: ProgramContext,
  entries = service.state.journal,
): readonly JournalRow[] => entries.flatMap((entry) => rowsOfEntry(entry, service, run));

/** `Jan 04 09:00:12 node-1 kubelet[664]: …` */
export function formatRow({ atUs, tag, message }: JournalRow, run: ProgramContext): string {
  if (tag === '') return message;
  const time = timeOf(atUs, run);
  const day = `${MONTHS[Number(time.slice(5, 7)) - 1]} ${time.slice(8, 10)}`;
  return `${day} ${time.slice(11, 19)} ${run.machine.name} ${tag}: ${message}`;
}
