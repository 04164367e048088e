/** kubectl certificate approve and deny. Models kubectl pkg/cmd/certificates. */
import {
  conditionsOfType,
  isSigningRequest,
  type SigningRequest,
} from '../../../../kube/api/signing-request.ts';
import { type CommandLine, isOn, takesFiles } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { printResult } from '../output.ts';
import { namesError } from '../path-segments.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { missingArgument } from '../results.ts';
import { ask, endWithErrors, fail, TYPED } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';

const APPROVE = { verb: 'approve', type: 'Approved', reason: 'KubectlApprove', opposite: 'Denied' };
const DENY = { verb: 'deny', type: 'Denied', reason: 'KubectlDeny', opposite: 'Approved' };

function* decide(line: CommandLine, { resource, object }: Found): Step<readonly string[]> {
  const { verb, type, reason, opposite } = line.command.name === 'certificate approve' ? APPROVE : DENY;
  if (!isSigningRequest(object))
    return [
      `error: can only handle CertificateSigningRequest.certificates.k8s.io objects, got ${object.kind}`,
    ];
  const csr: SigningRequest = object;
  const { name = '' } = csr.metadata;
  if (conditionsOfType(csr, opposite).length > 0)
    return [`error: certificate signing request "${name}" is already ${opposite}`];
  const isDecided = conditionsOfType(csr, type).length > 0;
  if (!isDecided || isOn(line, 'force')) {
    const message = `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb}.`;
    const added = isDecided ? [] : [{ type, status: 'True', reason, message }];
    const answer = yield* ask({
      method: 'PUT',
      path: pathOf({ resource, name }, '', 'approval'),
      accept: TYPED,
      body: { ...csr, status: { ...csr.status, conditions: [...(csr.status?.conditions ?? []), ...added] } },
      subject: subjectOf(resource, '', name),
    });
    const failure = failureOf(answer);
    if (failure !== undefined) return [failure];
  }
  yield* printResult(line, resource, object, type.toLowerCase());
  return [];
}

export function* certificate(line: CommandLine, shell: Shell): Script {
  if (line.args.length === 0 && !takesFiles(line))
    return yield* fail(
      missingArgument('error: one or more CSRs must be specified as <name> or -f <filename>'),
    );
  const invalid = namesError(line.args.filter((name) => !name.includes('/')));
  if (invalid !== undefined) return yield* fail(invalid);
  const args = line.args.map((name) => (name.includes('/') ? name : `certificatesigningrequests/${name}`));
  return yield* endWithErrors(yield* visitObjects(line, shell, { args }, (found) => decide(line, found)));
}
