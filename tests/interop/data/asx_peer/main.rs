// SPDX-License-Identifier: GPL-3.0-or-later
//! Runs the joiner and the splitter of asx-rs for tests/interop/as4.py. Each message is a file with
//! its Content-Type in the first line, followed by the HTTP body.
//!
//!     asx_peer join OUTPUT FRAGMENT...
//!     asx_peer split PAYLOAD FOLDER

use asx_rs::as4::{As4FragmentJoiner, As4JoinProgress, As4SendPolicyBuilder, send_sync_fragmented};
use asx_rs::core::{InteropMode, SessionContext};
use asx_rs::observability::EventBus;
use std::fs;

type Outcome = Result<(), Box<dyn std::error::Error>>;

fn save(path: &str, content_type: &str, body: &[u8]) -> Outcome {
    Ok(fs::write(path, [content_type.as_bytes(), b"\n", body].concat())?)
}

fn join(output: &str, fragments: &[String]) -> Outcome {
    let mut joiner = As4FragmentJoiner::new();
    for path in fragments {
        let bytes = fs::read(path)?;
        let end = bytes.iter().position(|&byte| byte == b'\n').ok_or("no Content-Type")?;
        let progress = joiner.ingest_fragment(str::from_utf8(&bytes[..end])?, &bytes[end + 1..])?;
        if let As4JoinProgress::Complete(message) = progress {
            return save(output, &message.http_content_type, &message.body);
        }
    }
    Err("the group is incomplete".into())
}

fn split(payload: &str, folder: &str) -> Outcome {
    let (policy, credentials) = As4SendPolicyBuilder::new()
        .interop(InteropMode::Relaxed)
        .sign(false)
        .fail_closed_audit_events(false)
        .service("urn:test:service", "")
        .action("Deliver")
        .build()?;
    let session = SessionContext::new("peer", "millrace", "relaxed")?;
    let (events, id) = (EventBus::new(16)?, "asx@test".to_string());
    let fragments = send_sync_fragmented(
        &session, &events, id, fs::read(payload)?, policy, Some(credentials), 65536,
    )?;
    for fragment in fragments {
        let path = format!("{folder}/{}", fragment.fragment_num);
        save(&path, &fragment.http_content_type, &fragment.body)?;
    }
    Ok(())
}

fn main() -> Outcome {
    match std::env::args().collect::<Vec<_>>().as_slice() {
        [_, command, output, fragments @ ..] if command == "join" => join(output, fragments),
        [_, command, payload, folder] if command == "split" => split(payload, folder),
        _ => Err("expected join or split".into()),
    }
}
