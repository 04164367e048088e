const CONFIG_KEY =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

function isKeyChar(c: number): boolean {
  return (
    (c >= 48 && c <= 57) || (c >= 65 && c <= 90) || (c >= 97 && c <= 122) || c === 45 || c === 46 || c === 95
  );
}

/** Complaints about a key of a ConfigMap or Secret. Models IsConfigMapKey. */
export function configKeyErrors(key: string): readonly string[] {
  const out: string[] = [];
  if (key.length > 253) out.push('must be no more than 253 characters');
  let plain = key !== '';
  for (let i = 0; i < key.length; i += 1) if (!isKeyChar(key.charCodeAt(i))) plain = false;
  if (!plain) out.push(CONFIG_KEY);
  if (key === '.') out.push("must not be '.'");
  else if (key === '..') out.push("must not be '..'");
  else if (key.startsWith('..')) out.push("must not start with '..'");
  return out;
}
