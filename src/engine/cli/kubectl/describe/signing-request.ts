/** Models describeCertificateSigningRequest in kubectl pkg/describe. */
import { requestOf, type SigningRequest, signingStateOf } from '../../../../kube/api/signing-request.ts';
import { humanDuration } from '../../../../kube/notation/duration.ts';
import { row, rowAt, timeAt } from './fields.ts';

const list = (title: string, values: readonly string[]) =>
  values.length === 0 ? '' : row(title, values.join('\n\t\t'), '\t');

function pairs(map: Readonly<Record<string, string>> = {}): string {
  const entries = Object.entries(map).map(([key, value]) => `${key}=${value}`);
  return entries.sort().join(',') || '<none>';
}

function requestRows(csr: SigningRequest): string {
  const request = requestOf(csr);
  if (typeof request === 'string') return '';
  const { subject, altNames } = request;
  const alternatives =
    list('DNS Names', altNames.DNS) +
    list('Email Addresses', altNames.Email) +
    list('URIs', altNames.URI) +
    list('IP Addresses', altNames.IP);
  return [
    'Subject:\n',
    row('Common Name', subject.CN.at(-1) ?? '', '\t'),
    row('Serial Number', subject.serialNumber.at(-1) ?? '', '\t'),
    list('Organization', subject.O),
    list('Organizational Unit', subject.OU),
    list('Country', subject.C),
    list('Locality', subject.L),
    list('Province', subject.ST),
    list('StreetAddress', subject.street),
    list('PostalCode', subject.postalCode),
    alternatives && `Subject Alternative Names:\n${alternatives}`,
  ].join('');
}

export function signingRequestBody(csr: SigningRequest): string {
  const { name = '', labels, annotations } = csr.metadata;
  const { username = '', expirationSeconds } = csr.spec ?? {};
  return [
    row('Name', name),
    row('Labels', pairs(labels)),
    row('Annotations', pairs(annotations)),
    row('CreationTimestamp', timeAt(csr, 'metadata.creationTimestamp')),
    row('Requesting User', username),
    rowAt('Signer', csr, 'spec.signerName'),
    expirationSeconds === undefined ? '' : row('Requested Duration', humanDuration(expirationSeconds)),
    row('Status', signingStateOf(csr)),
    requestRows(csr),
  ].join('');
}
