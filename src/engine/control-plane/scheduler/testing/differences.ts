/** Plugins of the real profile that are left out here, and have no word in the recorded cases but 0 and Skip. */
const LEFT_OUT: ReadonlySet<string> = new Set(['DynamicResources']);

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** What of a recorded answer this one says otherwise, by path; undefined when it says the same. Fields that only this one has do not count. */
export function differences(recorded: unknown, own: unknown, path = ''): Record<string, unknown> | undefined {
  if (isObject(recorded) && isObject(own)) {
    const wrong: Record<string, unknown> = {};
    for (const key of new Set([...Object.keys(recorded), ...Object.keys(own)]))
      if (!LEFT_OUT.has(key)) Object.assign(wrong, differences(recorded[key], own[key], `${path}/${key}`));
    return Object.keys(wrong).length === 0 ? undefined : wrong;
  }
  const expected =
    Array.isArray(recorded) && path.includes('/skip')
      ? recorded.filter((name) => !LEFT_OUT.has(String(name)))
      : recorded;
  return JSON.stringify(expected) === JSON.stringify(own)
    ? undefined
    : { [path]: { want: expected, mine: own } };
}
