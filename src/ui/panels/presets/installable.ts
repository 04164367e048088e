import type { AddOnName } from '../../../protocol/presets.ts';
import { RELEASE_MANIFESTS } from '../../../protocol/addons/release-manifests.ts';

/** What can be done with an add-on while a cluster runs. */
export interface Installable {
  readonly addOn: AddOnName;
  readonly verb: 'apply' | 'delete';
  readonly line: string;
}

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
