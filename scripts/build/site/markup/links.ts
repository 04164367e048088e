/** Links from the page that is being rendered. They are relative, so the site works under any sub-path. */
import { posix } from 'node:path';
import { createContext, useContext } from 'react';
import { useText } from '../../../../src/ui/kit/i18n.ts';
import { appPath, localPath } from '../addresses.ts';

export interface PageAddress {
  /** Without the language's folder. */
  readonly path: string;
  readonly siteUrl: string | undefined;
}

export const PageContext = createContext<PageAddress>({ path: '', siteUrl: undefined });

export interface Links {
  /** The site's root, with a slash at its end. */
  readonly root: string;
  /** Another page in the same language. */
  readonly page: (path: string) => string;
  /** A place of the app in the same language. */
  readonly app: (place: string) => string;
}

export function useLinks(): Links {
  const { locale } = useText();
  const own = `/${localPath(useContext(PageContext).path, locale)}`;
  const to = (path: string) => `${posix.relative(own, `/${path}`) || '.'}/`;
  return {
    root: to(''),
    page: (path) => to(localPath(path, locale)),
    app: (place) => to('') + appPath(place, locale),
  };
}
