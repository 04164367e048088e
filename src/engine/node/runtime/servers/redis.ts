/** How Redis starts. Of its settings, only `port` and `requirepass` take effect. */
import { absolute } from '../../../os/files/paths.ts';
import { listen, stderr, stdout, type Step, valueOfFlag } from '../../../os/program-steps.ts';
import { ends, fails, server } from '../program.ts';
import { prepareDirectories } from './entrypoint.ts';
import { canSwitchUser, fileSystemOf, readIfThere, type Server, userOf } from './launch.ts';

/** The settings that `CONFIG GET` reports. */
const REPORTED = ['maxmemory', 'maxmemory-policy', 'appendonly'];

/** `2mb` is 2,097,152 bytes, and `2m` is 2,000,000. */
const inBytes = (value: string) =>
  value.replace(/^(\d+)([kmg])(b?)$/i, (_, count: string, unit: string, isBinary: string) =>
    String(Number(count) * (isBinary ? 1024 : 1000) ** ('kmg'.indexOf(unit.toLowerCase()) + 1)),
  );

function listenerOf(argv: readonly string[], configuration: string): Step {
  // A flag and its value may come as one argument: "--requirepass secret".
  const lines = [
    ...configuration.split('\n'),
    ...argv.flatMap((word) => (/^--\S+ /.test(word) ? [word.slice(2)] : [])),
  ];
  const setting = (name: string) =>
    valueOfFlag(argv, `--${name}`) ??
    lines
      .map((line) => line.trim())
      .findLast((line) => line.startsWith(`${name} `))
      ?.slice(name.length)
      .trim()
      .replace(/^"(.*)"$/, '$1');
  const password = setting('requirepass');
  const settings = REPORTED.flatMap((name) => {
    const value = setting(name);
    return value === undefined ? [] : [[name, inBytes(value)] as const];
  });
  const site = {
    kind: 'redis',
    ...(password && { password }),
    ...(settings.length > 0 && { settings: Object.fromEntries(settings) }),
  } as const;
  return listen(Number(setting('port')) || 6379, site);
}

export const redis: Server = (launch) => {
  const { argv, cwd, version = [8] } = launch;
  // Since version 8, the entrypoint stays root if it lacks the capabilities to switch users.
  const staysRoot = (version[0] ?? 0) >= 8 && !canSwitchUser(userOf(launch));
  const user = staysRoot ? userOf(launch) : prepareDirectories(launch, 'redis', cwd === '/' ? [] : [cwd]);
  if (typeof user === 'string') return fails(stderr(user));
  const path = argv[1] === undefined || argv[1].startsWith('-') ? undefined : absolute(argv[1], cwd);
  const files = fileSystemOf(launch, user);
  const text = path === undefined ? '' : readIfThere(files, path);
  if (text === undefined && launch.image !== undefined) {
    const reason = files.stat(path ?? '') === undefined ? 'No such file or directory' : 'Permission denied';
    return fails(stdout(`1:C # Fatal error, can't open config file '${path}': ${reason}`));
  }
  return server(
    [
      ...stdout(
        '1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
        '1:M * Server initialized',
        '1:M * Ready to accept connections tcp',
      ),
      listenerOf(argv, text ?? ''),
    ],
    ends(0, 30_000, '1:signal-handler Received SIGTERM scheduling shutdown...'),
  );
};
