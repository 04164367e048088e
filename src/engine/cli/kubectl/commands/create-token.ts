/** Models kubectl pkg/cmd/create/create_token.go. */
import { findResource, type Resource } from '../../../../kube/kinds/kinds.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { printResult } from '../output.ts';
import { nameError } from '../path-segments.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { wrongNameCount } from '../results.ts';
import { ask, fail, print, TYPED } from '../script.ts';
import { bodyOf, reasonOf } from '../status-text.ts';
import type { Script } from '../types.ts';

const ACCOUNTS = findResource('serviceaccounts') as Resource;

/** The object that the token is bound to, null for none, or an error message. */
function boundObjectOf(line: CommandLine): object | string | null {
  const [kind, name, uid] = ['kind', 'name', 'uid'].map((part) => valueOfFlag(line, `bound-object-${part}`));
  if (!kind) {
    const extra = name ? 'name' : uid && 'uid';
    return extra ? `--bound-object-${extra} can only be set if --bound-object-kind is provided` : null;
  }
  if (!['Node', 'Pod', 'Secret'].includes(kind))
    return 'supported --bound-object-kind values are Node, Pod, Secret';
  if (!name) return '--bound-object-name is required if --bound-object-kind is provided';
  return { kind, apiVersion: 'v1', name, ...(uid ? { uid } : {}) };
}

/** kubectl create token ACCOUNT. */
export function* createToken(line: CommandLine): Script {
  const [name] = line.args;
  if (name === undefined || line.args.length > 1)
    return yield* fail(
      wrongNameCount(
        line.args.length,
        `error: exactly one NAME is required, got ${line.args.length}\nSee 'kubectl create token -h' for help and examples`,
      ),
    );
  if (name === '') return yield* fail('error: service account name is required');
  const invalid = nameError(name);
  if (invalid !== undefined) return yield* fail(`error: failed to create token: ${invalid}`);
  const boundObjectRef = boundObjectOf(line);
  if (typeof boundObjectRef === 'string') return yield* fail(`error: ${boundObjectRef}`);
  const seconds = Math.round((parseDurationUs(valueOfFlag(line, 'duration') || '0s') ?? 0) / 1_000_000);
  const namespace = namespaceOf(line);
  const audiences = line.flags.get('audience') ?? [];
  const answer = yield* ask({
    method: 'POST',
    path: pathOf({ resource: ACCOUNTS, name }, namespace, 'token'),
    accept: TYPED,
    body: {
      kind: 'TokenRequest',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: {},
      spec: {
        audiences: audiences.length === 0 ? null : audiences,
        expirationSeconds: seconds > 0 ? seconds : null,
        boundObjectRef,
      },
      status: { token: '', expirationTimestamp: null },
    },
    subject: subjectOf(ACCOUNTS, namespace, name),
  });
  const reason = reasonOf(answer);
  if (reason !== undefined) return yield* fail(`error: failed to create token: ${reason}`);
  const token = bodyOf<{ readonly status?: { readonly token?: string } }>(answer).status?.token ?? '';
  yield* line.flags.has('output') || line.flags.has('template')
    ? printResult(line, ACCOUNTS, bodyOf(answer), 'created')
    : print(token);
  yield { do: 'copy', text: token };
  return 0;
}
