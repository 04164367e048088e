/** Why kube-scheduler refuses a configuration. Models apis/config/validation validation.go, and profile.NewMap. */
import { formatDurationUs, parseDurationUs } from '../../base/go/duration.ts';
import {
  duplicateValue,
  type FieldError,
  fieldErrorText,
  invalidValue,
  requiredValue,
} from '../../kube/api/field-error.ts';
import type { Configuration, LeaderElection, ProfileConfiguration } from './configuration.ts';
import { pluginsError } from './plugin-sets.ts';
import { argsErrors } from './validate-args.ts';

type Errors = Generator<FieldError>;

/** Upstream checks the arguments of these only when it creates the plugin. */
const CHECKED_LATE = new Set(['NodeResourcesFit']);

function textOf(errors: readonly FieldError[]): string | undefined {
  const texts = errors.map(fieldErrorText);
  return texts.length > 1 ? `[${texts.join(', ')}]` : texts[0];
}

function* percentageErrors(path: string, value = 0): Errors {
  if (value < 0 || value > 100)
    yield invalidValue(`${path}percentageOfNodesToScore`, value, 'not in valid range [0-100]');
}

function* electionErrors({
  leaderElect,
  leaseDuration = '15s',
  renewDeadline = '10s',
  resourceLock,
}: LeaderElection): Errors {
  if (leaderElect === false) return;
  const [leaseInUs, renewInUs] = [leaseDuration, renewDeadline].map(parseDurationUs);
  if (leaseInUs && renewInUs && leaseInUs <= renewInUs)
    yield invalidValue(
      'leaderElection.leaseDuration',
      formatDurationUs(renewInUs),
      'must be greater than `RenewDeadline`',
    );
  if (resourceLock && resourceLock !== 'leases')
    yield invalidValue('leaderElection.resourceLock', resourceLock, 'resourceLock value must be "leases"');
}

function* profileErrors(
  { schedulerName, percentageOfNodesToScore, pluginConfig = [] }: ProfileConfiguration,
  path: string,
): Errors {
  if (!schedulerName) yield requiredValue(`${path}schedulerName`);
  yield* percentageErrors(path, percentageOfNodesToScore);
  for (const [i, entry] of pluginConfig.entries()) {
    const field = `${path}pluginConfig[${i}]`;
    if (pluginConfig.findIndex(({ name }) => name === entry.name) < i)
      yield duplicateValue(field, entry.name);
    if (!CHECKED_LATE.has(entry.name)) yield* argsErrors(entry, `${field}.args.`);
  }
}

function* backoffErrors({
  podInitialBackoffSeconds: initial = 1,
  podMaxBackoffSeconds: max = 10,
}: Configuration): Errors {
  if (initial <= 0) yield invalidValue('podInitialBackoffSeconds', initial, 'must be greater than 0');
  if (max < initial)
    yield invalidValue(
      'podMaxBackoffSeconds',
      max,
      'must be greater than or equal to PodInitialBackoffSeconds',
    );
}

function* fieldErrors(configuration: Configuration): Errors {
  const {
    clientConnection: { burst = 0 } = {},
    leaderElection = {},
    parallelism = 1,
    profiles = [],
  } = configuration;
  if (burst < 0) yield invalidValue('clientConnection.burst', burst, 'must be non-negative');
  yield* electionErrors(leaderElection);
  if (parallelism <= 0)
    yield invalidValue('parallelism', parallelism, 'should be an integer value greater than zero');
  for (const [i, profile] of profiles.entries()) {
    yield* profileErrors(profile, `profiles[${i}].`);
    // Upstream reports the other profile's field path, which prints as an empty object.
    if (profiles.findIndex(({ schedulerName }) => schedulerName === profile.schedulerName) < i)
      yield duplicateValue(`profiles[${i}].schedulerName`, {});
  }
  yield* percentageErrors('', configuration.percentageOfNodesToScore);
  yield* backoffErrors(configuration);
}

function creationError({
  schedulerName = '',
  plugins = {},
  pluginConfig = [],
}: ProfileConfiguration): string | undefined {
  const [error = pluginsError(plugins, schedulerName)] = pluginConfig.flatMap((entry) => {
    const text = textOf(argsErrors(entry, ''));
    return text === undefined ? [] : `initializing plugin "${entry.name}": ${text}`;
  });
  return error && `initializing profiles: creating profile for scheduler name ${schedulerName}: ${error}`;
}

export const configurationError = (configuration: Configuration): string | undefined =>
  textOf([...fieldErrors(configuration)]) ?? configuration.profiles?.map(creationError).find(Boolean);
