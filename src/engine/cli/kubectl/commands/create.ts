/** `kubectl create KIND NAME`. Models kubectl pkg/cmd/create. */
import { lookupTable } from '../../../../base/lookup.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { findObjects } from '../objects.ts';
import { missingArgument, wrongNameCount } from '../results.ts';
import { fail, isDown, learnKinds, printNotice, TYPED } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell, Step } from '../types.ts';
import { clusterRole, clusterRoleBinding, role, roleBinding, serviceAccount } from './create-access.ts';
import { configMap, genericSecret, registrySecret, tlsSecret } from './create-config.ts';
import {
  clusterIpService,
  externalNameService,
  ingress,
  loadBalancerService,
  nodePortService,
} from './create-network.ts';
import { disruptionBudget, namespace, priorityClass, quota } from './create-policy.ts';
import { cronJob, deployment, job, jobFrom } from './create-workload.ts';
import type { Creation } from './creation.ts';
import { postObject } from './post.ts';

type Maker = (line: CommandLine, shell: Shell, name: string) => Creation | string;

const MAKERS: Readonly<Record<string, Maker>> = lookupTable({
  deployment,
  job,
  cronjob: cronJob,
  namespace,
  configmap: configMap,
  'secret generic': genericSecret,
  'secret tls': tlsSecret,
  'secret docker-registry': registrySecret,
  quota,
  serviceaccount: serviceAccount,
  role,
  clusterrole: clusterRole,
  rolebinding: roleBinding,
  clusterrolebinding: clusterRoleBinding,
  poddisruptionbudget: disruptionBudget,
  priorityclass: priorityClass,
  'service clusterip': clusterIpService,
  'service nodeport': nodePortService,
  'service loadbalancer': loadBalancerService,
  'service externalname': externalNameService,
  ingress,
});

/** Every `create KIND` there is, by its name in the grammar. */
export const CREATE_COMMANDS: readonly string[] = Object.keys(MAKERS).map((kind) => `create ${kind}`);

/** For the other kinds, kubectl leaves an empty name to the server. */
const CHECKS_NAME =
  /^(?:namespace|configmap|secret (?:generic|docker-registry)|quota|serviceaccount|(?:cluster)?role|rolebinding|poddisruptionbudget)$/;

/** A Job is made of its line, or of a CronJob that has to be fetched first. */
function* jobOf(line: CommandLine, shell: Shell, name: string): Step<Creation | string> {
  const [image, from] = [valueOfFlag(line, 'image'), valueOfFlag(line, 'from')];
  if ((image === '') === (from === ''))
    return missingArgument('error: either --image or --from must be specified', '--image');
  if (from !== '' && line.rest.length > 0) return 'error: cannot specify --from and command';
  if (from === '') return job(line, shell, name);
  const { found, errors } = yield* findObjects(line, shell, { args: [from] });
  const [cronjob] = found;
  return cronjob ? jobFrom(cronjob.object, name) : (errors[0] ?? 'error: from must be an existing cronjob');
}

function* make(kind: string, line: CommandLine, shell: Shell, name: string): Step<Creation | string> {
  if (kind === 'job') return yield* jobOf(line, shell, name);
  const maker = MAKERS[kind] as Maker;
  const made = maker(line, shell, name);
  if (typeof made !== 'string' || !made.startsWith("the server doesn't have a resource type")) return made;
  // A role may name a custom resource, which only discovery knows.
  const known = yield* learnKinds(shell);
  return isDown(known) ? (failureOf(known) ?? made) : maker(line, known, name);
}

/** kubectl create KIND NAME. */
export function* createObject(line: CommandLine, shell: Shell): Script {
  const [name] = line.args;
  if (name === undefined || line.args.length > 1)
    return yield* fail(
      wrongNameCount(
        line.args.length,
        `error: exactly one NAME is required, got ${line.args.length}\nSee 'kubectl ${line.command.name} -h' for help and examples`,
      ),
    );
  const kind = line.command.name.slice('create '.length);
  if (name === '' && CHECKS_NAME.test(kind))
    return yield* fail(missingArgument('error: name must be specified'));
  const made = yield* make(kind, line, shell, name);
  if (typeof made === 'string')
    return yield* fail(
      /^(error: |Error from |the server |The connection |Unable to connect )/.test(made)
        ? made
        : `error: ${made}`,
    );
  for (const warning of made.warnings ?? []) yield* printNotice(`Warning: ${warning}`);
  const error = yield* postObject(line, {
    ...made,
    manager: 'kubectl-create',
    done: 'created',
    accept: TYPED,
    isChecked: true,
  });
  return error === undefined ? 0 : yield* fail(error);
}
