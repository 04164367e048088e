/** Services that do not work because of their systemd unit or their configuration files. */
import type { PartId } from '../../../protocol/ids.ts';
import type { MachineProblem } from '../../../protocol/machine-problem.ts';
import { causeAt, excerpt, linkAt } from '../../findings.ts';
import { faultKey, machineOf, nodeOutagesOf, outagesOf, unitKey, unitsOn } from '../../outages.ts';
import type { Finding, Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { notJoined } from '../kubeadm/join.ts';

/** The last clause of a chain of Go errors says what is wrong. */
export function lastClause(error: string): string {
  const clause =
    /(?:unknown flag|(?<!\.)yaml: |json: |no kind |dial (?:tcp|unix) |open \/|stat \/|x509: |exec: ).*/.exec(
      error,
    );
  const plain = (clause?.[0] ?? error).replace(/\), please check config file$/, '').replaceAll('\\"', '"');
  // The clause may be the end of a quoted message.
  return excerpt(plain.split('"').length % 2 === 0 ? plain.replace(/"$/, '') : plain, 160);
}

function explain(part: PartId, { kind, file, message }: MachineProblem, snapshot: Snapshot): Finding {
  const machine = machineOf(part);
  const unit = part.split('/')[0] ?? '';
  const params = { unit, machine, value: file, error: lastClause(message) };
  const isDown = kind === 'disabled' || kind === 'masked';
  const command = `ssh ${machine} ${isDown ? `systemctl status ${unit}` : `journalctl -u ${unit} -n 20`}`;
  const claim = kind === 'stale-unit' || kind === 'runtime-down' ? 'start' : kind;
  const links = [linkAt(part, text(`unit.${claim}`, params), command)];
  if (kind !== 'runtime-down') return { links, rootCause: causeAt(part, text(`cause.unit-${kind}`, params)) };
  const others = unitsOn(machine, snapshot).filter((key) => key !== unitKey(part));
  return { links, next: [...nodeOutagesOf(machine, snapshot).map(faultKey), ...others] };
}

const units: Rule = {
  resource: 'units',
  subjects: ({ trace }) =>
    (trace?.parts() ?? []).filter((part) => trace?.viewStateOf(part)?.problems !== undefined).map(unitKey),
  check: (key, snapshot) => {
    const part = key.slice(key.indexOf('/') + 1);
    if (outagesOf(part, snapshot).length > 0) return undefined;
    return snapshot.trace
      ?.viewStateOf(part)
      ?.problems?.map((problem) => notJoined(part, problem, snapshot) ?? explain(part, problem, snapshot));
  },
};

export const unitRules: readonly Rule[] = [units];
