/** Who may request, approve and sign certificates. Models plugin/pkg/admission/certificates. */
import {
  CLIENT_SIGNER,
  isSigningRequest,
  requestOf,
  type SigningRequest,
} from '../../../../../kube/api/signing-request.ts';
import { forbidden } from '../../../../../kube/api/status.ts';
import { jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import { NO_STAGE_OUTPUT, type Stage, type StageWorld, type User } from '../../types.ts';
import { decisionOn } from '../authorization.ts';

const RESOURCE = { group: 'certificates.k8s.io', plural: 'certificatesigningrequests' };

/** A new CertificateSigningRequest names its requestor, whatever the client wrote there. */
export function withRequestor(object: KubeObject, { name, uid, groups, extra }: User): KubeObject {
  if (!isSigningRequest(object)) return object;
  const { uid: _uid, extra: _extra, ...spec } = (object['spec'] ?? {}) as Record<string, unknown>;
  return {
    ...object,
    spec: { ...spec, username: name, ...(uid && { uid }), groups, ...(extra && { extra }) },
  };
}

function mayUseSigner(world: StageWorld, user: User, verb: string, signer: string): boolean {
  const wanted = {
    verb,
    group: RESOURCE.group,
    resource: 'signers',
    subresource: '',
    namespace: '',
    path: '',
  };
  return [signer, signer.replace(/\/.*/, '/*')].some(
    (name) => decisionOn(world, user, { ...wanted, name }).allowed,
  );
}

function isForSuperuser(csr: SigningRequest): boolean {
  const request = requestOf(csr);
  return typeof request !== 'string' && request.subject.O.includes('system:masters');
}

export const certificateChecks: Stage = ({ object, current, info, user }, world) => {
  if (object === undefined || !isSigningRequest(object)) return NO_STAGE_OUTPUT;
  const { name = '' } = object.metadata;
  const old: SigningRequest = current?.object ?? object;
  const signer = old.spec?.signerName ?? '';
  if (info.verb === 'create')
    return signer === CLIENT_SIGNER && isForSuperuser(object)
      ? forbidden(RESOURCE, name, `use of ${signer} signer with system:masters group is not allowed`)
      : NO_STAGE_OUTPUT;
  const isSigning = info.subresource === 'status' && !jsonEqual(old.status, object['status']);
  if (!isSigning && info.subresource !== 'approval') return NO_STAGE_OUTPUT;
  const verb = isSigning ? 'sign' : 'approve';
  return mayUseSigner(world, user, verb, signer)
    ? NO_STAGE_OUTPUT
    : forbidden(RESOURCE, name, `user not permitted to ${verb} requests with signerName "${signer}"`);
};
