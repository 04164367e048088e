/** Tools that tell who, where and when the caller is. */
import { hasCapability } from '../../../os/files/file-system.ts';
import type { Tool } from '../../tool.ts';
import { Accounts } from '../support/accounts.ts';
import { defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { formatTime, parseDate } from '../support/time.ts';

interface Identity {
  readonly uid: number;
  readonly gid: number;
  readonly gids: readonly number[];
}

/** The caller, or the user whom the operand names. GNU lists the primary group first; BusyBox sorts. */
function identityOf(call: Invocation, users: Accounts, groups: Accounts): Identity {
  const [typed] = call.expectOperands(0, 1);
  if (typed === undefined) {
    const { uid, gid, groups: others } = call.files.user;
    const sorted = [gid, ...others].sort((a, b) => a - b);
    return { uid, gid, gids: [...new Set(call.isGnu ? [gid, ...sorted] : sorted)] };
  }
  const user = users.all.find(({ id }) => id === users.idOf(typed));
  if (user === undefined)
    throw new ToolError(call.wording(`'${typed}': no such user`, `unknown user ${typed}`));
  const memberships = groups.all
    .filter(({ extra }) => extra.split(',').includes(user.name))
    .map(({ id }) => id);
  return { uid: user.id, gid: Number(user.extra), gids: [...new Set([Number(user.extra), ...memberships])] };
}

function nameOrWarn(call: Invocation, accounts: Accounts, id: number, kind: string): string {
  if (accounts.nameOf(id) === undefined)
    call.warn(call.wording(`cannot find name for ${kind} ID ${id}`, `unknown ID ${id}`));
  return accounts.labelOf(id);
}

export const id: Tool = defineTool(
  { short: 'ugGnr', long: 'user=u group=g groups=G name=n real=r', notSimulated: 'azZ', gnuOnly: '-' },
  (call) => {
    const [users, groups] = [new Accounts(call, 'passwd'), new Accounts(call, 'group')];
    const { uid, gid, gids } = identityOf(call, users, groups);
    const [only, ...more] = ['u', 'g', 'G'].filter((letter) => call.has(letter));
    if (more.length > 0) throw new ToolError('cannot print "only" of more than one choice');
    if (only !== undefined) {
      const [accounts, kind] = only === 'u' ? [users, 'user'] : [groups, 'group'];
      const ids = only === 'G' ? gids : [only === 'u' ? uid : gid];
      return call.out(
        `${ids.map((one) => (call.has('n') ? nameOrWarn(call, accounts, one, kind) : one)).join(' ')}\n`,
      );
    }
    if (call.has('n', 'r')) throw new ToolError('cannot print only names or real IDs in default format');
    const full = (accounts: Accounts, one: number) =>
      accounts.nameOf(one) === undefined ? one : `${one}(${accounts.nameOf(one)})`;
    call.out(
      `uid=${full(users, uid)} gid=${full(groups, gid)} groups=${gids.map((one) => full(groups, one)).join(',')}\n`,
    );
  },
);

export const groups: Tool = defineTool({ short: '' }, (call) => {
  const accounts = new Accounts(call, 'group');
  const { gids } = identityOf(call, new Accounts(call, 'passwd'), accounts);
  const prefix = call.isGnu && call.operands.length > 0 ? `${call.operands[0]} : ` : '';
  call.out(`${prefix}${gids.map((gid) => nameOrWarn(call, accounts, gid, 'group')).join(' ')}\n`);
});

export const whoami: Tool = defineTool({ short: '' }, (call) => {
  call.expectOperands(0, 0);
  const { uid } = call.files.user;
  const name = new Accounts(call, 'passwd').nameOf(uid);
  if (name === undefined)
    throw new ToolError(call.wording(`cannot find name for user ID ${uid}`, `unknown uid ${uid}`));
  call.out(`${name}\n`);
});

/** The address and the full name come from /etc/hosts, as they do in a real Pod. */
export const hostname: Tool = defineTool(
  {
    short: 'sfdiI',
    long: 'short=s fqdn=f long=f domain=d ip-address=i',
    notSimulated: 'aAbFy',
    gnuOnly: 'I',
  },
  (call) => {
    const own = call.context.hostname;
    if (call.operands.length > 0 && hasCapability(call.files.user, 'SYS_ADMIN'))
      throw notSimulated('changing the host name');
    if (call.operands.length > 0)
      throw new ToolError(
        call.wording('you must be root to change the host name', 'sethostname: Operation not permitted'),
      );
    const part = call.lastOf('sfdiI');
    if (part === undefined || part === 's') return call.out(`${part === 's' ? own.split('.')[0] : own}\n`);
    const rows = call
      .lines(call.tryRead('/etc/hosts') ?? '')
      .map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
    const [address, fullName = own] = rows.find((row) => row.includes(own, 1)) ?? [];
    if (address === undefined)
      throw new ToolError(call.wording('Name or service not known', `${own}: Host not found`));
    const domain = fullName.split('.').slice(1).join('.');
    if (part === 'd') return call.outLines(domain === '' ? [] : [domain]);
    call.out(`${part === 'f' ? fullName : address}${part === 'I' ? ' ' : ''}\n`);
  },
);

export const uname: Tool = defineTool(
  {
    short: 'asnrvmpio',
    long: 'all=a kernel-name=s nodename=n kernel-release=r kernel-version=v machine=m operating-system=o',
  },
  (call) => {
    call.expectOperands(0, 0);
    const fields = Object.entries({
      s: 'Linux',
      n: call.context.hostname,
      r: '6.1.0-40-amd64',
      v: '#1 SMP PREEMPT_DYNAMIC',
      m: 'x86_64',
      p: 'unknown',
      i: 'unknown',
      o: 'GNU/Linux',
    });
    const shown = fields.filter(([letter, value]) =>
      call.has('a') ? value !== 'unknown' : call.has(letter),
    );
    call.out(`${shown.map(([, value]) => value).join(' ') || 'Linux'}\n`);
  },
);

function dateFormat(call: Invocation): string {
  const [typed] = call.expectOperands(0, 1);
  if (typed !== undefined && !typed.startsWith('+')) throw new ToolError(`invalid date '${typed}'`);
  const precision = call.value('I') ?? call.value('rfc-3339');
  if (precision === undefined)
    return typed?.slice(1) ?? (call.has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %T %Z %Y');
  const clocks = { date: '', hours: 'T%H%:z', minutes: 'T%R%:z', seconds: 'T%T%:z', ns: 'T%T,%N%:z' };
  const [, clock] = Object.entries(clocks).find(([name]) => name.startsWith(precision)) ?? [];
  if (clock === undefined) throw new ToolError(`invalid argument '${precision}'`);
  return `%F${call.has('I') ? clock : clock.replace('T', ' ').replace(',', '.')}`;
}

export const date: Tool = defineTool(
  {
    short: 'ud:r:s:RI::',
    long: 'utc=u universal=u date=d reference=r set=s rfc-email=R iso-8601=I rfc-3339:',
    notSimulated: 'fD',
  },
  (call) => {
    const { nowEpochSeconds, env } = call.context;
    const [typed, reference] = [call.value('s') ?? call.value('d'), call.value('r')];
    const given = typed === undefined ? nowEpochSeconds : parseDate(typed, nowEpochSeconds, call.isGnu);
    if (given === undefined)
      throw new ToolError(`invalid date '${typed}' (or a format that is not simulated)`);
    if (call.has('s') && hasCapability(call.files.user, 'SYS_TIME')) throw notSimulated('setting the clock');
    if (call.has('s'))
      call.warn(`${call.wording('cannot', "can't")} set date: Operation not permitted`, call.wording(1, 0));
    if (!call.has('u') && !/^(?:(?:Etc\/)?(?:UTC|GMT)0?)?$/.test(env.get('TZ') ?? ''))
      call.warn('time zones are not simulated; showing UTC', call.exitCode);
    call.out(
      `${formatTime(dateFormat(call), reference === undefined ? given : call.stat(reference).modifiedAtEpochSeconds)}\n`,
    );
  },
);
