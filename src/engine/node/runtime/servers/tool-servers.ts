/** Small tools that can listen on a port. Each returns undefined if its arguments do not make it a server. */
import { absolute } from '../../../os/files/paths.ts';
import { listen, stderr, valueOfFlag } from '../../../os/program-steps.ts';
import { fails, type Program, server } from '../program.ts';
import { fileSystemOf, firstFailure, type Launch } from './launch.ts';

function unlessPortIsPrivileged(launch: Launch, port: number, name: string, program: Program): Program {
  const failure = firstFailure(launch, [{ do: 'bind', port, error: `${name}: bind: {reason}` }]);
  return failure === undefined || port === 0 ? program : fails(stderr(failure));
}

/** `httpd -f -p 8080 -h /www`. */
export function busyboxHttpd(launch: Launch): Program {
  const { argv, cwd } = launch;
  const port = Number((valueOfFlag(argv, '-p') ?? '80').split(':').pop()) || 80;
  const root = absolute(valueOfFlag(argv, '-h') ?? '.', cwd);
  if (launch.image !== undefined && fileSystemOf(launch).stat(root) === undefined)
    return fails(stderr(`httpd: can't change directory to '${root}': No such file or directory`));
  // Without -f it forks, and the container ends with its first process.
  const isDaemon = !argv.some((word) => /^-\w*f/i.test(word));
  if (launch.isPid1 && isDaemon) return fails([], 0);
  return unlessPortIsPrivileged(launch, port, 'httpd', {
    ...server([listen(port, { kind: 'files', root, server: 'busybox' })]),
    ...(isDaemon && { isDaemon }),
  });
}

/** `nc -l -p 8080`. */
export function netcat(launch: Launch): Program | undefined {
  const { argv } = launch;
  if (!argv.some((word) => /^-\w*l/.test(word))) return undefined;
  const port = Number(valueOfFlag(argv, '-p') ?? argv.find((word) => /^\d+$/.test(word))) || 0;
  return unlessPortIsPrivileged(launch, port, 'nc', server([listen(port)], null));
}

/** `socat TCP-LISTEN:80,fork …`. It accepts connections, and forwards nothing. */
export function socat(launch: Launch): Program | undefined {
  const port = Number(launch.argv.map((word) => /^tcp\d?-listen:(\d+)/i.exec(word)?.[1]).find(Boolean));
  return port ? unlessPortIsPrivileged(launch, port, 'socat', server([listen(port)])) : undefined;
}
