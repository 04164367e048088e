/** Why github.com/blang/semver rejects a version. */
import { goQuote } from '../../../api/field-error.ts';

const NAMES = ['Major', 'Minor', 'Patch'];

/** `text` is known to be invalid. */
export function semverError(text: string): string {
  if (text === '') return 'Version string empty';
  const parts = /^([^.]*)\.([^.]*)\.([^+-]*)(?:-([^+]*))?(?:\+(.*))?$/s.exec(text);
  if (parts === null) return 'No Major.Minor.Patch elements found';
  for (const [i, name] of NAMES.entries()) {
    const number = parts[i + 1] ?? '';
    if (number === '') return 'strconv.ParseUint: parsing "": invalid syntax';
    if (/\D/.test(number))
      return `Invalid character(s) found in ${name.toLowerCase()} number ${goQuote(number)}`;
    if (/^0./.test(number)) return `${name} number must not contain leading zeroes ${goQuote(number)}`;
  }
  const invalidIn = (list: string | undefined) => list?.split('.').find((one) => !/^[a-z\d-]+$/i.test(one));
  const prerelease = invalidIn(parts[4]);
  if (prerelease !== undefined)
    return prerelease === ''
      ? 'Prerelease is empty'
      : `Invalid character(s) found in prerelease ${goQuote(prerelease)}`;
  const build = invalidIn(parts[5]);
  return build
    ? `Invalid character(s) found in build meta data ${goQuote(build)}`
    : 'Build meta data is empty';
}
