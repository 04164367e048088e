/** Which tags of a known image exist, and how a tag changes the image. */
import type { CatalogueImage } from '../../../os/catalogue.ts';

/** Releases of Debian and Ubuntu, and the other words that tags are made of. A version may follow a word. */
const TAG_WORDS = new Set(
  `jessie wheezy stretch buster bullseye bookworm trixie forky duke sid trusty xenial bionic focal jammy noble oracular
  plucky questing resolute alpine slim perl fpm apache cli zts jdk jre management bin php debian ubuntu oracle
  oraclelinux ubi distroless busybox threaded backports rc alpha beta amd arm r`.split(/\s+/),
);

/** How far a plausible release may be ahead of the newest known one: years of releases, but not `nginx:1.72`. */
const MAJORS_AHEAD = 10;
const MINORS_AHEAD = 20;
/** The highest minor and patch numbers that past releases have reached. */
const MINOR_MAX = 45;
const PATCH_MAX = 98;

/** `1.27-alpine` gives [1, 27]. Undefined if the tag does not start with a version. */
export function versionOf(tag: string): readonly number[] | undefined {
  return /^v?(\d+(?:\.\d+)*)(?:(?:a|b|rc|beta)\d+)?(?:-|$)/.exec(tag)?.[1]?.split('.').map(Number);
}

function isPlausible(
  [major = 0, minor = 0, patch = 0]: readonly number[],
  { newest, pastMinorMax = MINOR_MAX, skippedMajors }: CatalogueImage,
) {
  if (patch > PATCH_MAX) return false;
  if (skippedMajors && major >= skippedMajors[0] && major <= skippedMajors[1]) return false;
  if (major < newest[0]) return minor <= pastMinorMax;
  if (major === newest[0]) return minor <= newest[1] + MINORS_AHEAD;
  // Projects at version 1 or 2, such as nginx, BusyBox and Apache httpd, have stayed there for decades.
  return newest[0] >= 3 && major <= newest[0] + MAJORS_AHEAD && minor <= MINOR_MAX;
}

export function tagExists(image: CatalogueImage, tag: string): boolean {
  const { tags } = image;
  if (tag === '' || tags.includes(tag)) return true;
  if (image.isFrozen) return false;
  // Snapshots are tagged with their date.
  if (/^20[1-4]\d[01]\d[0-3]\d$/.test(tag)) return tags.includes('edge');
  // Of Docker's official images, only Traefik writes its versions with a `v`.
  if (/^v\d/.test(tag) && /(^|\/)library\/(?!traefik$)/.test(image.repository)) return false;
  const version = versionOf(tag);
  if (version !== undefined && !isPlausible(version, image)) return false;
  return tag
    .split('-')
    .slice(version === undefined ? 0 : 1)
    .every(
      (word) => tags.includes(word) || TAG_WORDS.has(word.replace(/[\d.]+$/, '')) || /^[\d.]+$/.test(word),
    );
}

function toolsOf({ tools = [], repository }: CatalogueImage, isAlpine: boolean, isSlim: boolean) {
  // Of the Alpine variants, only the web servers' include curl.
  const hasDownloadTools = !isSlim && (!isAlpine || /nginx|wordpress/.test(repository));
  return hasDownloadTools ? tools : tools.filter((name) => !['curl', 'git', 'wget'].includes(name));
}

const variants = new Map<string, CatalogueImage>();

/** An `alpine` tag has BusyBox in place of bash, and a `slim` tag has no download tools and no `ps`. */
export function variantOf(image: CatalogueImage, tag: string): CatalogueImage {
  const { since, shell, repository } = image;
  const isAlpine = shell === 'debian' && tag.includes('alpine');
  const isSlim = tag.includes('slim');
  const isChanged = since !== undefined && (versionOf(tag)?.[0] ?? since.major) >= since.major;
  const isFpm = tag.includes('fpm');
  if (!isAlpine && !isSlim && !isChanged && !isFpm) return image;
  const key = `${repository} ${isAlpine} ${isSlim} ${isChanged} ${isFpm}`;
  let variant = variants.get(key);
  if (variant === undefined) {
    const release = { ...image, ...(isChanged && since.changes) };
    variant = {
      ...release,
      ...(isAlpine && { shell: 'busybox', isMusl: true, ...image.onAlpine }),
      ...(isSlim && { lacksProcps: true }),
      ...(isFpm && { cmd: ['php-fpm'] }),
      tools: toolsOf(release, isAlpine, isSlim),
    };
    variants.set(key, variant);
  }
  return variant;
}
