/** Formats of texts that schemas can ask for. Models kube-openapi pkg/validation/strfmt and apiextensions-apiserver pkg/apiserver/validation/formats.go. */
import { lookupTable } from '../../base/lookup.ts';
import { parseCidr, parseIp } from './ip-address.ts';
import { parseDurationUs } from '../../base/go/duration.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from './names.ts';
import { daysFromCivil, civilFromDays, parseTimeUs } from './time.ts';

const matches = (pattern: RegExp) => (text: string) => pattern.test(text);

function isDate(text: string): boolean {
  const parts = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text);
  if (parts === null) return false;
  const [year, month, day] = parts.slice(1).map(Number) as [number, number, number];
  // A day that a month does not have is one of the next month.
  return month >= 1 && month <= 12 && day >= 1 && civilFromDays(daysFromCivil(year, month, day)).day === day;
}

function isUri(text: string): boolean {
  return /^(?:[a-z][a-z0-9+.-]*:|\/)/i.test(text) && !/[^!-\uffff]|%(?![0-9a-f]{2})/i.test(text);
}

const digitsOf = (text: string) => text.replace(/[-\s]/g, '');

function isIsbn10(text: string): boolean {
  const digits = digitsOf(text);
  if (!/^\d{9}[\dXx]$/.test(digits)) return false;
  const value = (char: string) => (/x/i.test(char) ? 10 : Number(char));
  return Array.from(digits).reduce((sum, char, i) => sum + (10 - i) * value(char), 0) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = digitsOf(text);
  return (
    /^\d{13}$/.test(digits) &&
    Array.from(digits).reduce((sum, d, i) => sum + Number(d) * (i % 2 === 0 ? 1 : 3), 0) % 10 === 0
  );
}

const HEX = '[0-9a-f]';
const uuid = (third: string, fourth: string) =>
  matches(new RegExp(`^${HEX}{8}-?${HEX}{4}-?${third}-?${fourth}-?${HEX}{12}$`, 'i'));
const ANY = `${HEX}{4}`;
const CARD =
  /^(?:4\d{12}(?:\d{3})?|5[1-5]\d{14}|6(?:011|5\d\d)\d{12}|3[47]\d{13}|3(?:0[0-5]|[68]\d)\d{11}|(?:2131|1800|35\d{3})\d{11})$/;

const FORMATS: Readonly<Record<string, (text: string) => boolean>> = lookupTable({
  bsonobjectid: matches(/^[0-9a-fA-F]{24}$/),
  uri: isUri,
  email: matches(/^(?:[^<>@]*<)?[^\s@<>]+@[^\s@<>]+>?$/),
  hostname: matches(
    /^(?=.{1,253}$)(?:[a-zA-Z0-9_](?:[a-zA-Z0-9_-]{0,61}[a-zA-Z0-9_])?)(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)*$/,
  ),
  ipv4: (text) => !text.includes(':') && parseIp(text) !== undefined,
  ipv6: (text) => text.includes(':') && parseIp(text) !== undefined,
  cidr: (text) => parseCidr(text) !== undefined,
  mac: matches(/^(?:[0-9a-f]{2}([:-]))(?:[0-9a-f]{2}\1){4}[0-9a-f]{2}$|^(?:[0-9a-f]{4}\.){2}[0-9a-f]{4}$/i),
  uuid: uuid(ANY, ANY),
  uuid3: uuid(`3${HEX}{3}`, ANY),
  uuid4: uuid(`4${HEX}{3}`, `[89ab]${HEX}{3}`),
  uuid5: uuid(`5${HEX}{3}`, `[89ab]${HEX}{3}`),
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  creditcard: (text) => CARD.test(text.replace(/\D+/g, '')),
  ssn: matches(/^\d{3}[- ]?\d{2}[- ]?\d{4}$/),
  hexcolor: matches(/^#?(?:[0-9a-fA-F]{3}|[0-9a-fA-F]{6})$/),
  rgbcolor: (text) => {
    const parts = /^rgb\(\s*(\d{1,3})\s*,\s*(\d{1,3})\s*,\s*(\d{1,3})\s*\)$/.exec(text);
    return parts !== null && parts.slice(1).every((part) => Number(part) <= 255);
  },
  byte: matches(/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/),
  password: () => true,
  date: isDate,
  duration: (text) =>
    parseDurationUs(text.replace(/\s+/g, '')) !== undefined ||
    /^\d+\s*(?:ns|nanos?|us|micros?|ms|millis?|s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)$/.test(
      text,
    ),
  datetime: (text) => text.length > 10 && isDate(text.slice(0, 10)) && parseTimeUs(text) !== undefined,
  k8sshortname: (text) => dns1123LabelErrors(text).length === 0,
  k8slongname: (text) => dns1123SubdomainErrors(text).length === 0,
});

/** Whether the server knows a format of texts; others mean nothing. Dashes do not count. */
export function isKnownFormat(format: string): boolean {
  return Object.hasOwn(FORMATS, format.replaceAll('-', ''));
}

/** Whether a text has a format; every text has one that is not known. */
export function isNamedFormat(format: string, text: string): boolean {
  const name = format.replaceAll('-', '');
  return !Object.hasOwn(FORMATS, name) || FORMATS[name]?.(text) === true;
}
