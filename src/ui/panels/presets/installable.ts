import type { AddOnName } from '../../../protocol/presets.ts';
import { RELEASE_MANIFESTS } from '../../../protocol/addons/release-manifests.ts';
import type { TextCode } from '../../kit/i18n.ts';

/** What can be done with an add-on while a cluster runs. */
export interface Installable {
  readonly addOn: AddOnName;
  readonly verb: 'apply' | 'delete';
  readonly line: string;
}

/** The code of an add-on's name, its purpose (`.why`) or its search keywords (`.also`). */
export const addOnTextCode = (addOn: AddOnName, suffix: '' | '.why' | '.also' = ''): TextCode =>
  `shell.preset.${addOn}${suffix}`;

/** `has`: whether the cluster holds an object of this key. */
export function installablesOf(has: (key: string) => boolean): readonly Installable[] {
  return RELEASE_MANIFESTS.filter(({ notBeside }) => notBeside === undefined || !has(notBeside)).map(
    ({ addOn, url, sign, needs }) => {
      if (has(sign)) return { addOn, verb: 'delete', line: `kubectl delete -f ${url}` };
      const missing = RELEASE_MANIFESTS.filter((other) => other.addOn === needs && !has(other.sign));
      const files = [...missing.map((other) => other.url), url].map((file) => `-f ${file}`);
      return { addOn, verb: 'apply', line: `kubectl apply ${files.join(' ')}` };
    },
  );
}
