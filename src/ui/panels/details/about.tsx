import type { JSX } from 'preact';
import { webAddress, type About, type Link } from '../../../model/index.js';

/** The description, the technology and the links of a component, a flow or a scenario. */
export function AboutText({ about }: { readonly about: About | undefined }): JSX.Element | null {
  if (!about) return null;
  const { description, technology, links = [] } = about;
  return (
    <div class="about">
      {description === undefined ? null : <span>{description}</span>}
      {technology === undefined ? null : <span>{`Technology: ${technology}`}</span>}
      {links.length === 0 ? null : (
        <span class="links">
          {links.map((link) => (
            <LinkText key={link.name} {...link} />
          ))}
        </span>
      )}
    </div>
  );
}

/** Only an http or https address is a hyperlink. Any other is shown as text. */
function LinkText({ name, address }: Link): JSX.Element {
  const url = webAddress(address);
  return url === null ? (
    <span>{`${name}: ${address}`}</span>
  ) : (
    <a href={url} title={url} target="_blank" rel="noreferrer">
      {name === '' ? url : name}
    </a>
  );
}
