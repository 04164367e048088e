/** Models pkg/apis/certificates/validation/validation.go. */
import {
  duplicateValue,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { conditionsOfType, requestOf, type SigningRequest } from '../../api/signing-request.ts';

const USAGES =
  'any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping'.split(
    ',',
  );
const CONDITIONS = 'status.conditions';
const FINAL_TYPES = ['Approved', 'Denied', 'Failed'];

function validateSignerName(name: string, out: FieldError[]): void {
  const field = 'spec.signerName';
  const [domain = '', ...path] = name.split('/');
  if (name === '') out.push(requiredValue(field));
  else if (name === 'kubernetes.io/legacy-unknown')
    out.push(invalidValue(field, name, 'the legacy signerName is not allowed via this API version'));
  else if (path.length !== 1)
    out.push(
      invalidValue(
        field,
        name,
        "must be a fully qualified domain and path of the form 'example.com/signer-name'",
      ),
    );
  else if (!domain.includes('.'))
    out.push(invalidValue(field, domain, 'should be a domain with at least two segments separated by dots'));
}

export function validateSigningRequest(csr: SigningRequest, out: FieldError[]): void {
  const { request = '', usages = [], signerName = '', expirationSeconds = 600 } = csr.spec ?? {};
  const parsed = requestOf(csr);
  if (typeof parsed === 'string') out.push(invalidValue('spec.request', request, parsed));
  if (usages.length === 0) out.push(requiredValue('spec.usages'));
  for (const [i, usage] of usages.entries()) {
    if (!USAGES.includes(usage)) out.push(unsupportedValue(`spec.usages[${i}]`, usage, USAGES));
    if (usages.indexOf(usage) < i) out.push(duplicateValue(`spec.usages[${i}]`, usage));
  }
  validateSignerName(signerName, out);
  if (expirationSeconds < 600)
    out.push(
      invalidValue(
        'spec.expirationSeconds',
        expirationSeconds,
        'may not specify a duration less than 600 seconds (10 minutes)',
      ),
    );
}

/** For any update, including one through `/approval`. */
export function validateSigningConditions(
  next: SigningRequest,
  old: SigningRequest,
  out: FieldError[],
): void {
  const conditions = next.status?.conditions ?? [];
  const types = conditions.map(({ type }) => type);
  for (const [i, { type, status }] of conditions.entries()) {
    const at = `${CONDITIONS}[${i}]`;
    const allowed = FINAL_TYPES.includes(type) ? ['True'] : ['False', 'True', 'Unknown'];
    if (!type) out.push(requiredValue(`${at}.type`));
    if (!status) out.push(requiredValue(`${at}.status`));
    else if (!allowed.includes(status)) out.push(unsupportedValue(`${at}.status`, status, allowed));
    if (types.indexOf(type) < i) out.push(duplicateValue(`${at}.type`, type));
  }
  const verdicts = types.filter((type) => type === 'Approved' || type === 'Denied');
  if (new Set(verdicts).size > 1)
    out.push(
      invalidValue(CONDITIONS, verdicts.at(-1), 'Approved and Denied conditions are mutually exclusive'),
    );
  for (const type of FINAL_TYPES)
    if (conditionsOfType(next, type).length < conditionsOfType(old, type).length)
      out.push(forbiddenValue(CONDITIONS, `updates may not remove a condition of type "${type}"`));
}

export function validateSigningStatus(next: SigningRequest, old: SigningRequest, out: FieldError[]): void {
  validateSigningConditions(next, old, out);
  for (const type of ['Approved', 'Denied'])
    if (conditionsOfType(next, type).length > conditionsOfType(old, type).length)
      out.push(forbiddenValue(CONDITIONS, `updates may not add a condition of type "${type}"`));
  if (old.status?.certificate && next.status?.certificate !== old.status.certificate)
    out.push(forbiddenValue('status.certificate', 'updates may not modify existing certificate content'));
}
