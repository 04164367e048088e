/** Writes what the global `pattern` matches as `\uXXXX`. It must match only inside the strings of the JSON text. */
export const escapeForJson = (json: string, pattern: RegExp): string =>
  json.replace(pattern, (match) =>
    match
      .split('')
      .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
      .join(''),
  );
