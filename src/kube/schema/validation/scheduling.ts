/** Models core validation of affinity, tolerations, topology spread constraints and scheduling gates. */
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
  type FieldError,
} from '../../api/field-error.ts';
import {
  dns1123LabelErrors,
  dns1123SubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../notation/names.ts';
import type {
  Affinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinityTerm,
  PodSpec,
  Toleration,
  TopologySpreadConstraint,
} from '../../types/pod.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateName, validateOneOf } from './primitives.ts';

/** `strict`: values must be values of labels. What is only preferred may ask for any. */
function validateNodeRequirement(
  r: NodeSelectorRequirement,
  strict: boolean,
  field: string,
  out: FieldError[],
): void {
  const count = r.values?.length ?? 0;
  switch (r.operator) {
    case 'In':
    case 'NotIn':
      if (count === 0)
        out.push(requiredValue(`${field}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
      break;
    case 'Exists':
    case 'DoesNotExist':
      if (count > 0)
        out.push(
          forbiddenValue(
            `${field}.values`,
            "may not be specified when `operator` is 'Exists' or 'DoesNotExist'",
          ),
        );
      break;
    case 'Gt':
    case 'Lt':
      if (count !== 1)
        out.push(
          requiredValue(`${field}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'"),
        );
      break;
    default:
      out.push(invalidValue(`${field}.operator`, r.operator ?? '', 'not a valid selector operator'));
  }
  for (const error of qualifiedNameErrors(r.key ?? ''))
    out.push(invalidValue(`${field}.key`, r.key ?? '', error));
  if (strict)
    r.values?.forEach((value, i) => validateName(value, `${field}.values[${i}]`, labelValueErrors, out));
}

function validateFieldRequirement(r: NodeSelectorRequirement, field: string, out: FieldError[]): void {
  if (r.operator !== 'In' && r.operator !== 'NotIn')
    out.push(invalidValue(`${field}.operator`, r.operator ?? '', 'not a valid selector operator'));
  else if (r.values?.length !== 1)
    out.push(
      requiredValue(
        `${field}.values`,
        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector",
      ),
    );
  if (r.key !== 'metadata.name')
    out.push(invalidValue(`${field}.key`, r.key, 'not a valid field selector key'));
  else
    r.values?.forEach((value, i) =>
      validateName(value, `${field}.values[${i}]`, dns1123SubdomainErrors, out),
    );
}

function validateNodeTerm(term: NodeSelectorTerm, strict: boolean, field: string, out: FieldError[]): void {
  term.matchExpressions?.forEach((r, i) =>
    validateNodeRequirement(r, strict, `${field}.matchExpressions[${i}]`, out),
  );
  term.matchFields?.forEach((r, i) => validateFieldRequirement(r, `${field}.matchFields[${i}]`, out));
}

/** Terms of which a node must fit one. */
export function validateNodeSelector(
  { nodeSelectorTerms = [] }: Partial<NodeSelector>,
  field: string,
  out: FieldError[],
): void {
  const at = `${field}.nodeSelectorTerms`;
  if (nodeSelectorTerms.length === 0)
    out.push(requiredValue(at, 'must have at least one node selector term'));
  nodeSelectorTerms.forEach((term, i) => validateNodeTerm(term, true, `${at}[${i}]`, out));
}

function validateWeight(weight: number, field: string, out: FieldError[]): void {
  if (!(weight >= 1 && weight <= 100))
    out.push(invalidValue(`${field}.weight`, weight ?? 0, 'must be in the range 1-100'));
}

function validatePodTerm(term: PodAffinityTerm, field: string, out: FieldError[]): void {
  validateLabelSelector(term.labelSelector, `${field}.labelSelector`, out);
  validateLabelSelector(term.namespaceSelector, `${field}.namespaceSelector`, out);
  for (const namespace of term.namespaces ?? [])
    validateName(namespace, `${field}.namespace`, dns1123LabelErrors, out);
  validateMatchKeys(term, field, out);
  if (!term.topologyKey) out.push(requiredValue(`${field}.topologyKey`, 'can not be empty'));
  validateName(term.topologyKey ?? '', `${field}.topologyKey`, qualifiedNameErrors, out);
}

/** Keys of the Pod's own labels that the selector takes in. Models ValidateMatchLabelKeysAndMismatchLabelKeys. */
function validateMatchKeys(
  term: Pick<PodAffinityTerm, 'matchLabelKeys' | 'mismatchLabelKeys' | 'labelSelector'>,
  field: string,
  out: FieldError[],
): void {
  const { labelSelector, matchLabelKeys = [] } = term;
  for (const key of ['matchLabelKeys', 'mismatchLabelKeys'] as const) {
    const keys = term[key] ?? [];
    if (keys.length > 0 && !labelSelector)
      out.push(forbiddenValue(`${field}.${key}`, 'must not be specified when labelSelector is not set'));
    else keys.forEach((name, i) => validateName(name, `${field}.${key}[${i}]`, qualifiedNameErrors, out));
  }
  const selected = new Set(Object.keys(labelSelector?.matchLabels ?? {}));
  for (const { key } of labelSelector?.matchExpressions ?? []) {
    const index = matchLabelKeys.indexOf(key);
    if (index >= 0 && selected.has(key))
      out.push(invalidValue(`${field}[${index}]`, key, 'exists in both matchLabelKeys and labelSelector'));
    selected.add(key);
  }
  matchLabelKeys.forEach((key, i) => {
    if (term.mismatchLabelKeys?.includes(key))
      out.push(
        invalidValue(
          `${field}.matchLabelKeys[${i}]`,
          key,
          'exists in both matchLabelKeys and mismatchLabelKeys',
        ),
      );
  });
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

export function validateAffinity(
  affinity: Affinity | null | undefined,
  field: string,
  out: FieldError[],
): void {
  if (!affinity) return;
  const node = affinity.nodeAffinity;
  const required = node?.[REQUIRED];
  if (required) validateNodeSelector(required, `${field}.nodeAffinity.${REQUIRED}`, out);
  node?.[PREFERRED]?.forEach((item, i) => {
    const at = `${field}.nodeAffinity.${PREFERRED}[${i}]`;
    validateWeight(item.weight, at, out);
    validateNodeTerm(item.preference ?? {}, false, `${at}.preference`, out);
  });
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    affinity[kind]?.[REQUIRED]?.forEach((term, i) =>
      validatePodTerm(term, `${field}.${kind}.${REQUIRED}[${i}]`, out),
    );
    affinity[kind]?.[PREFERRED]?.forEach((item, i) => {
      const at = `${field}.${kind}.${PREFERRED}[${i}]`;
      validateWeight(item.weight, at, out);
      validatePodTerm(item.podAffinityTerm ?? {}, `${at}.podAffinityTerm`, out);
    });
  }
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const OPERATORS = ['Equal', 'Exists', 'Lt', 'Gt'];

/** What the operator makes of the value. */
function validateTolerated({ operator, value }: Toleration, field: string, out: FieldError[]): void {
  if (!operator || operator === 'Equal') {
    const complaints = labelValueErrors(value ?? '');
    if (complaints.length > 0) out.push(invalidValue(field, value, complaints.join(';')));
  } else if (operator === 'Exists') {
    if (value) out.push(invalidValue(field, value, "value must be empty when `operator` is 'Exists'"));
  } else {
    // The comparisons are alpha and off; only who asks for one is told of them.
    const known = operator === 'Lt' || operator === 'Gt' ? OPERATORS : OPERATORS.slice(0, 2);
    out.push(unsupportedValue(field, operator, known));
  }
}

function validateToleration(t: Toleration, field: string, out: FieldError[]): void {
  if (t.key) validateName(t.key, `${field}.key`, qualifiedNameErrors, out);
  if (!t.key && t.operator !== 'Exists')
    out.push(
      invalidValue(
        `${field}.operator`,
        t.operator ?? '',
        'operator must be Exists when `key` is empty, which means "match all values and all keys"',
      ),
    );
  if (t.tolerationSeconds !== undefined && t.tolerationSeconds !== null && t.effect !== 'NoExecute')
    out.push(
      invalidValue(
        `${field}.effect`,
        t.effect ?? '',
        "effect must be 'NoExecute' when `tolerationSeconds` is set",
      ),
    );
  validateTolerated(t, `${field}.operator`, out);
  if (t.effect) validateOneOf(t.effect, EFFECTS, `${field}.effect`, out);
}

export function validateTolerations(
  tolerations: readonly Toleration[] | undefined,
  field: string,
  out: FieldError[],
): void {
  tolerations?.forEach((t, i) => validateToleration(t, `${field}[${i}]`, out));
}

function validateSpread(
  c: TopologySpreadConstraint,
  others: readonly TopologySpreadConstraint[],
  field: string,
  out: FieldError[],
): void {
  if (!(c.maxSkew > 0))
    out.push(invalidValue(`${field}.maxSkew`, c.maxSkew ?? 0, 'must be greater than zero'));
  if (!c.topologyKey) out.push(requiredValue(`${field}.topologyKey`, 'can not be empty'));
  validateOneOf(
    c.whenUnsatisfiable ?? '',
    ['DoNotSchedule', 'ScheduleAnyway'],
    `${field}.whenUnsatisfiable`,
    out,
  );
  const again = others.some(
    (o) => o.topologyKey === c.topologyKey && o.whenUnsatisfiable === c.whenUnsatisfiable,
  );
  if (again)
    out.push(
      duplicateValue(
        `${field}.{topologyKey, whenUnsatisfiable}`,
        `{${c.topologyKey}, ${c.whenUnsatisfiable}}`,
      ),
    );
  if (c.minDomains !== undefined && c.minDomains !== null) {
    if (c.minDomains <= 0)
      out.push(invalidValue(`${field}.minDomains`, c.minDomains, 'must be greater than zero'));
    if (c.whenUnsatisfiable !== 'DoNotSchedule')
      out.push(
        invalidValue(
          `${field}.minDomains`,
          c.minDomains,
          `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${c.whenUnsatisfiable}`,
        ),
      );
  }
  validateOneOf(c.nodeAffinityPolicy, ['Honor', 'Ignore'], `${field}.nodeAffinityPolicy`, out);
  validateOneOf(c.nodeTaintsPolicy, ['Honor', 'Ignore'], `${field}.nodeTaintsPolicy`, out);
  validateMatchKeys(c, field, out);
  validateLabelSelector(c.labelSelector, `${field}.labelSelector`, out);
}

export function validateTopologySpread(spec: PodSpec, field: string, out: FieldError[]): void {
  const list = spec.topologySpreadConstraints ?? [];
  // Upstream compares each constraint with those behind it, so the first of two equal ones is reported.
  list.forEach((c, i) => validateSpread(c, list.slice(i + 1), `${field}[${i}]`, out));
}

export function validateSchedulingGates(spec: PodSpec, field: string, out: FieldError[]): void {
  const seen = new Set<string>();
  spec.schedulingGates?.forEach((gate, i) => {
    validateName(gate.name ?? '', `${field}[${i}]`, qualifiedNameErrors, out);
    if (seen.has(gate.name)) out.push(duplicateValue(`${field}[${i}]`, gate.name));
    seen.add(gate.name);
  });
}
