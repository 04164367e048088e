/** Asks the page for a public file. */
import { LIMITS } from '../../../base/limits.ts';
import type { DownloadFailure, DownloadResult } from '../../../protocol/download.ts';
import { withoutLogin } from '../../../protocol/local-fact.ts';
import { raise } from './results.ts';
import type { Answer, Step } from './types.ts';

const REASONS: Readonly<Record<DownloadFailure, string>> = {
  declined: 'you declined the download',
  unreachable: 'this page is offline, or the server redirects or does not let other sites read it',
  'too-large': `it is larger than ${LIMITS.fileSizeInBytes / 2 ** 20} MiB`,
  'not-text': 'it is not a text file',
};

/** A string says why there is no response. */
export function* download(url: string): Step<Exclude<DownloadResult, { failure: unknown }> | string> {
  const { result } = (yield { do: 'download', url }) as Extract<Answer, { kind: 'downloaded' }>;
  return 'failure' in result
    ? raise(
        { kind: 'blocked-download', url: withoutLogin(url) },
        `kube-orrery: ${url} cannot be fetched: ${REASONS[result.failure]}. Download it yourself and drop it on the page`,
      )
    : result;
}
