/** Kinds that the model keeps as the real server does, and that nothing acts on yet: whoever makes such an object is told so. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { dryRunOf } from '../output.ts';
import type { CommandLine } from '../command-line.ts';
import { print } from '../script.ts';
import type { Step } from '../types.ts';

const STORED_ONLY = new Set([
  'CertificateSigningRequest',
  'CSIDriver',
  'DeviceClass',
  'EndpointSlice',
  'Endpoints',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'ResourceClaim',
  'RuntimeClass',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
  'VolumeAttachment',
]);

/** Says once of each kind among `made` what a real cluster would do with it and this one does not. */
export function* warnStoredOnly(line: CommandLine, made: Iterable<Resource>): Step<void> {
  if (dryRunOf(line) !== 'none') return;
  const kinds = new Set([...made].map(({ kind }) => kind));
  const stored = [...kinds].filter((kind) => STORED_ONLY.has(kind));
  if (stored.length > 0)
    yield* print(`(Kube Orrery: stored, but nothing acts on it yet: ${stored.join(', ')})`, 'stderr');
}
