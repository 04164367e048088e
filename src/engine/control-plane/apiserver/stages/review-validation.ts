/** What is wrong with a question about access. Models pkg/apis/authorization/validation. */
import {
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
} from '../../../../kube/api/field-error.ts';
import type { ObjectMeta } from '../../../../kube/json/value.ts';

interface Requirement {
  readonly key?: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

interface SelectorQuestion {
  readonly rawSelector?: string;
  readonly requirements?: readonly Requirement[];
}

/** authorization.k8s.io/v1: any of the SubjectAccessReviews. */
export interface AccessReview {
  readonly metadata: ObjectMeta;
  readonly spec: {
    readonly user?: string;
    readonly groups?: readonly string[];
    readonly resourceAttributes?: {
      readonly group?: string;
      readonly resource?: string;
      readonly subresource?: string;
      readonly verb?: string;
      readonly namespace?: string;
      readonly name?: string;
      readonly fieldSelector?: SelectorQuestion;
      readonly labelSelector?: SelectorQuestion;
    };
    readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string };
  };
}

const IN = ['In', 'NotIn'];
const EXISTS = ['Exists', 'DoesNotExist'];

function requirementErrors(
  { key = '', operator = '', values = [] }: Requirement,
  field: string,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (key === '') errors.push(requiredValue(`${field}.key`, 'must be specified'));
  if (IN.includes(operator) && values.length === 0)
    errors.push(requiredValue(`${field}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
  if (EXISTS.includes(operator) && values.length > 0)
    errors.push(
      forbiddenValue(`${field}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
    );
  return errors;
}

function selectorErrors(selector: SelectorQuestion | undefined, field: string): readonly FieldError[] {
  if (selector === undefined) return [];
  const { rawSelector = '', requirements = [] } = selector;
  const errors: FieldError[] = [];
  if (rawSelector !== '' && requirements.length > 0)
    errors.push(
      invalidValue(`${field}.rawSelector`, rawSelector, 'may not specified at the same time as requirements'),
    );
  if (rawSelector === '' && requirements.length === 0)
    errors.push(
      requiredValue(
        `${field}.requirements`,
        `when ${field} is specified, requirements or rawSelector is required`,
      ),
    );
  return [
    ...errors,
    ...requirements.flatMap((one, i) => requirementErrors(one, `${field}.requirements[${i}]`)),
  ];
}

/** Go prints the internal struct, with its fields in capitals. */
const pathQuestion = ({ path = '', verb = '' }: { readonly path?: string; readonly verb?: string }) => ({
  Path: path,
  Verb: verb,
});

function specErrors({ spec }: AccessReview, isSelf: boolean): readonly FieldError[] {
  const { resourceAttributes, nonResourceAttributes, user = '', groups = [] } = spec;
  const errors: FieldError[] = [];
  if (resourceAttributes && nonResourceAttributes)
    errors.push(
      invalidValue(
        'spec.nonResourceAttributes',
        pathQuestion(nonResourceAttributes),
        'cannot be specified in combination with resourceAttributes',
      ),
    );
  if (!resourceAttributes && !nonResourceAttributes)
    errors.push(
      invalidValue(
        'spec.resourceAttributes',
        null,
        'exactly one of nonResourceAttributes or resourceAttributes must be specified',
      ),
    );
  if (!isSelf && user === '' && groups.length === 0)
    errors.push(invalidValue('spec.user', user, 'at least one of user or group must be specified'));
  return [
    ...errors,
    ...selectorErrors(resourceAttributes?.fieldSelector, 'spec.resourceAttributes.fieldSelector'),
    ...selectorErrors(resourceAttributes?.labelSelector, 'spec.resourceAttributes.labelSelector'),
  ];
}

/** All complaints about a review; `kind` says which of the three it is. */
export function accessReviewErrors(kind: string, review: AccessReview): readonly FieldError[] {
  const errors = [...specErrors(review, kind === 'SelfSubjectAccessReview')];
  const isLocal = kind === 'LocalSubjectAccessReview';
  const { namespace = '', ...metadata } = review.metadata;
  if (Object.keys(metadata).length > 0 || (!isLocal && namespace !== ''))
    errors.push(
      invalidValue(
        'metadata',
        review.metadata,
        isLocal ? 'must be empty except for namespace' : 'must be empty',
      ),
    );
  if (!isLocal) return errors;
  const { resourceAttributes, nonResourceAttributes } = review.spec;
  if (resourceAttributes && (resourceAttributes.namespace ?? '') !== namespace)
    errors.push(
      invalidValue(
        'spec.resourceAttributes.namespace',
        resourceAttributes.namespace ?? '',
        'must match metadata.namespace',
      ),
    );
  if (nonResourceAttributes)
    errors.push(
      invalidValue(
        'spec.nonResourceAttributes',
        pathQuestion(nonResourceAttributes),
        'disallowed on this kind of request',
      ),
    );
  return errors;
}
