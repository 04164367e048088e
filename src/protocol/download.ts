/**
 * Files that the page downloads for a command. The engine only says which address it waits for, and the result comes
 * back as an action, so a replay never downloads anything. SECURITY.md has the rules.
 */

export const DOWNLOAD_FAILURES = ['declined', 'unreachable', 'too-large', 'not-text'] as const;
export type DownloadFailure = (typeof DOWNLOAD_FAILURES)[number];

export type DownloadResult =
  { readonly status: number; readonly text: string } | { readonly failure: DownloadFailure };

export interface PendingDownload {
  readonly url: string;
  /** The `downloadKey` of the line that asks. */
  readonly key: number;
}

const RAW = 'https://raw.githubusercontent.com';

/** These hosts redirect or do not allow cross-origin reads, but their files are also served by one that does. */
const RAW_FORMS: readonly (readonly [RegExp, string])[] = [
  [/^(?:www\.)?(?:k8s|kubernetes)\.io\/examples\//, `${RAW}/kubernetes/website/main/content/en/examples/`],
  [
    /^(?:www\.)?(?:k8s|kubernetes)\.io\/([a-z]{2}(?:-[a-z]{2})?)\/examples\//,
    `${RAW}/kubernetes/website/main/content/$1/examples/`,
  ],
  [/^(?:www\.)?github\.com\/([^/]+\/[^/]+)\/(?:blob|raw)\//, `${RAW}/$1/`],
  [/^gist\.github\.com\/([^/]+\/[^/]+\/raw)/, 'https://gist.githubusercontent.com/$1'],
];

/** A name with an alphabetic top-level domain, which rules out every form of IP address. No user and no port. */
const ADDRESS = /^(https?:\/\/)?((?:[a-z\d][a-z\d-]*\.)+[a-z]{2,})(\/[^\s\\#]*)?(?:#.*)?$/i;
const PRIVATE_NAME =
  /(?:^|\.)(?:localhost|local|localdomain|internal|intranet|lan|home|corp|arpa|svc|test|invalid|example|example\.(?:com|net|org))$/;
const ADDRESS_LENGTH_MAX = 2000;

/** The HTTPS address to download in place of one that was typed. Undefined if the page must not request it. */
export function downloadAddressOf(typed: string): string | undefined {
  const [, scheme = '', name, path = '/'] = (typed.length <= ADDRESS_LENGTH_MAX && ADDRESS.exec(typed)) || [];
  const host = name?.toLowerCase();
  if (host === undefined || PRIVATE_NAME.test(host)) return undefined;
  const form = RAW_FORMS.find(([pattern]) => pattern.test(host + path));
  if (form !== undefined) return (host + path).replace(...form);
  return scheme.toLowerCase() === 'https://' ? `https://${host}${path}` : undefined;
}
