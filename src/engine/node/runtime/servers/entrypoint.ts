/** What the entrypoint scripts of the database images have in common. */
import type { Credentials } from '../../../os/files/file-system.ts';
import {
  accountNamed,
  fileSystemOf,
  firstFailure,
  type Launch,
  readIfThere,
  type Requirement,
  userOf,
} from './launch.ts';

/** A variable, or the contents of the file that `NAME_FILE` names. Empty counts as unset. */
export function secretOf(launch: Launch, ...names: readonly string[]): string | undefined {
  for (const name of names) {
    const path = launch.env.get(`${name}_FILE`);
    const value =
      launch.env.get(name) || (path && readIfThere(fileSystemOf(launch), path)?.replace(/\n+$/, ''));
    if (value) return value;
  }
  return undefined;
}

/**
 * Makes the data directories. As root, the script then hands them to the server's account and switches to it.
 * Returns the user that the server runs as, or the script's error.
 */
export function prepareDirectories(
  launch: Launch,
  account: string,
  paths: readonly string[],
): Credentials | string {
  const user = userOf(launch);
  if (!launch.hasEntrypoint && launch.image !== undefined) return user;
  const own = user.uid === 0 ? accountNamed(launch, account) : undefined;
  const requirements = paths.map(
    (path): Requirement => ({
      do: 'mkdir -p',
      path,
      error: "mkdir: cannot create directory '{path}': {reason}",
    }),
  );
  if (own)
    requirements.push(
      ...paths.map(
        (path): Requirement => ({
          do: 'chown -R',
          path,
          uid: own.uid,
          error: "chown: changing ownership of '{path}': {reason}",
        }),
      ),
      { do: 'switch user', error: `error: failed switching to "${account}": operation not permitted` },
    );
  return firstFailure(launch, requirements) ?? own ?? user;
}
