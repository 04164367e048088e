/** Signing in: the page holds a token, and sends it with every request. Models frontend components/account/Auth.tsx and lib/k8s/api/v1/clusterApi.ts testAuth. */
import { fromBase64Url } from '../../../../../base/encoding/base64.ts';
import type { Context } from '../../../../sim/part.ts';
import { sendPageRequest } from './connections.ts';
import type { BrowserConfig, BrowserState } from './types.ts';
import { show } from './views.ts';

const ACCOUNT = 'system:serviceaccount:';
/** What the page opens with. */
const FIRST = 'pods';

/** Whom a token is for, as its own text says: nobody has checked it. Empty when it is none. */
export function subjectOfToken(token: string): string {
  const bytes = fromBase64Url(token.split('.')[1] ?? '');
  if (bytes === undefined) return '';
  try {
    const claims = JSON.parse(String.fromCharCode(...bytes)) as { readonly sub?: unknown } | null;
    return typeof claims?.sub === 'string' ? claims.sub : '';
  } catch {
    return '';
  }
}

/** `system:serviceaccount:headlamp:viewer` → `headlamp/viewer` */
export const accountOf = (user: string): string =>
  user.startsWith(ACCOUNT) ? user.slice(ACCOUNT.length).replace(':', '/') : '';

/** kubectl has printed a token, and the person has copied it. */
export function onCopied(
  config: BrowserConfig,
  state: BrowserState,
  token: string,
  context: Context,
): BrowserState {
  const account = accountOf(subjectOfToken(token));
  const next = { ...state, copied: { token, account } };
  return next.awaited === '' ? next : trySignIn(config, next, context);
}

/** Sends the token that is to be tried, as soon as there is one and the page is there. */
export function trySignIn(config: BrowserConfig, state: BrowserState, context: Context): BrowserState {
  const { awaited, copied, isLoaded } = state;
  if (awaited === '') return state;
  const isTyped = awaited.startsWith(TYPED_TOKEN_PREFIX);
  const isThere = copied !== null && (awaited === ANY || awaited === copied.account);
  if (!isTyped && !isThere) return state;
  if (!isLoaded) {
    const isAsked = state.calls.values().some(({ purpose }) => purpose.for === 'page');
    const page = { method: 'GET', uri: '/', isOwn: true, token: '', purpose: { for: 'page' } } as const;
    return isAsked ? state : sendPageRequest(config, state, page, context);
  }
  const token = isTyped ? awaited.slice(TYPED_TOKEN_PREFIX.length) : (copied?.token ?? '');
  return sendPageRequest(
    config,
    { ...state, awaited: '' },
    {
      method: 'POST',
      uri: '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
      purpose: { for: 'sign-in', token },
      body: {
        kind: 'SelfSubjectRulesReview',
        apiVersion: 'authorization.k8s.io/v1',
        spec: { namespace: 'default' },
      },
      token,
      user: subjectOfToken(token),
    },
    context,
  );
}

/** Begins what {@link BrowserState.awaited} waits for: a typed token, and whatever was copied. */
export const TYPED_TOKEN_PREFIX = '=';
export const ANY = '*';

/** kube-apiserver knows the token. */
export function signedIn(
  config: BrowserConfig,
  state: BrowserState,
  token: string,
  context: Context,
): BrowserState {
  return show(
    config,
    { ...state, token, user: subjectOfToken(token), outcome: null },
    FIRST,
    1,
    true,
    context,
  );
}
